package pgtest_test

import (
	"bufio"
	"fmt"
	"net"
	"os"
	"os/exec"
	"testing"
	"time"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/server/internal/storage/localpg"
	"quorumlab/server/internal/storage/pgtest"
)

func run(t *testing.T, url, sql string) error {
	_, err := localpg.Exec(t.Context(), url, sql)
	return err
}

func TestEachDatabaseIsEmpty(t *testing.T) {
	t.Parallel()
	for range 3 {
		t.Run("", func(t *testing.T) {
			if err := run(t, pgtest.URL(t), "CREATE TABLE t ()"); err != nil {
				t.Fatal(err)
			}
		})
	}
}

func TestAGateTakesADatabaseAwayAndBringsItBack(t *testing.T) {
	t.Parallel()
	gated, direct, gate := pgtest.Gated(t)
	gate.Cut(true)
	if run(t, gated, "SELECT 1") == nil {
		t.Error("a query passed a cut gate")
	}
	if err := run(t, direct, "CREATE TABLE t ()"); err != nil {
		t.Fatal(err)
	}
	gate.Cut(false)
	if err := run(t, gated, "SELECT FROM t"); err != nil {
		t.Fatal(err)
	}
}

func TestAFrozenServerEndsWithItsKilledParent(t *testing.T) {
	t.Parallel()
	prereq.Require(t, pgtest.Installed)
	if os.Getenv("PGTEST_PARENT") != "" {
		server := pgtest.Server(t)
		if err := server.Freeze(); err != nil {
			t.Fatal(err)
		}
		fmt.Println(server.Addr, server.Dir())
		<-server.Exited()
	}
	parent := exec.Command(os.Args[0], "-test.run", t.Name())
	parent.Env = append(os.Environ(), "PGTEST_PARENT=1")
	out, err := parent.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := parent.Start(); err != nil {
		t.Fatal(err)
	}
	var addr, dir string
	_, err = fmt.Fscan(bufio.NewReader(out), &addr, &dir)
	if _, missing := os.Stat(dir); err != nil || missing != nil {
		t.Errorf("the server did not start: %v, %v", err, missing)
	}
	_ = parent.Process.Kill()
	_ = parent.Wait()
	for deadline := time.Now().Add(30 * time.Second); ; time.Sleep(20 * time.Millisecond) {
		if _, err := os.Stat(dir); err != nil {
			break
		} else if time.Now().After(deadline) {
			t.Fatalf("%s remains", dir)
		}
	}
	if conn, err := net.Dial("tcp", addr); err == nil {
		conn.Close()
		t.Error("the server still listens")
	}
}
