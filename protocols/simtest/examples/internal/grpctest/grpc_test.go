// Package grpctest runs unmodified grpc-go under faults. The health service stands in for a generated one.
package grpctest

import (
	"context"
	"flag"
	"fmt"
	"net"
	"testing"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials/insecure"
	pb "google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	"quorumlab/protocols/simtest"
)

var bug = flag.Bool("bug", false, "assume that a call that failed had no effect")

// secret must not reach a recording.
const secret = "~~~~"

type bank struct {
	pb.UnimplementedHealthServer
	n *simtest.Node
}

func (b bank) Check(ctx context.Context, r *pb.HealthCheckRequest) (*pb.HealthCheckResponse, error) {
	grpc.SetHeader(ctx, metadata.Pairs("session", secret))
	grpc.SetTrailer(ctx, metadata.Pairs("receipt", secret))
	if b.n.Load(r.Service) != nil {
		if !*bug {
			return nil, status.Error(codes.AlreadyExists, secret)
		}
		b.n.Failf("%s was charged twice", r.Service)
	}
	b.n.Save(r.Service, []byte("charged"))
	return &pb.HealthCheckResponse{Status: pb.HealthCheckResponse_SERVING}, nil
}

func TestRetries(t *testing.T) {
	simtest.Run(t, simtest.Options{}, func(c *simtest.Cluster) {
		c.Server("bank", func(n *simtest.Node) {
			server := grpc.NewServer()
			pb.RegisterHealthServer(server, bank{n: n})
			server.Serve(n.Listen(50051))
		})
		c.Client("shop", charge)
		time.Sleep(time.Second)
		c.RandomFaults(10 * time.Second)
	})
}

func charge(n *simtest.Node) {
	dial := func(ctx context.Context, address string) (net.Conn, error) { return n.DialContext(ctx, "tcp", address) }
	conn, err := grpc.NewClient("passthrough:///bank:50051", grpc.WithContextDialer(dial),
		grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		n.Failf("%v", err)
		return
	}
	defer conn.Close()
	authorized := metadata.AppendToOutgoingContext(n.Context(), "authorization", secret)
	for order := 1; n.Context().Err() == nil; time.Sleep(300 * time.Millisecond) {
		ctx, cancel := context.WithTimeout(authorized, 500*time.Millisecond)
		_, err := pb.NewHealthClient(conn).Check(ctx, &pb.HealthCheckRequest{Service: fmt.Sprint("order-", order)})
		if cancel(); err == nil || status.Code(err) == codes.AlreadyExists {
			order++
		}
	}
}
