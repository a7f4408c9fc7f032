package hashring

import (
	"crypto/md5"
	"encoding/binary"
	"hash/fnv"
	"math/rand/v2"
	"strings"
	"testing"
)

func TestHashesMatchTheStandardLibrary(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for n := range 300 {
		text := make([]byte, n)
		for i := range text {
			text[i] = byte(r.IntN(256))
		}
		sum, h := md5.Sum(text), fnv.New64a()
		_, _ = h.Write(text)
		if got, want := MD5(string(text)), binary.BigEndian.Uint64(sum[:]); got != want {
			t.Fatalf("MD5 of %d bytes: got %x, want %x", n, got, want)
		}
		if got, want := FNV1a(string(text)), h.Sum64(); got != want {
			t.Fatalf("FNV1a of %d bytes: got %x, want %x", n, got, want)
		}
	}
}

// The token of 123 is Cassandra's; the others come from the common MurmurHash3 test vectors.
func TestMurmur3GivesPublishedValues(t *testing.T) {
	for text, want := range map[string]uint64{
		"":                          0,
		"123":                       ^uint64(7468325962851647638) + 1,
		"hello":                     0xcbd8a7b341bd9b02,
		"hello, world":              0x342fac623a5ebc8e,
		"19 Jan 2038 at 3:14:07 AM": 0xb89e5988b737affc,
		"The quick brown fox jumps over the lazy dog.": 0xcd99481f9ee902c9,
	} {
		if got := Murmur3(text); got != want {
			t.Errorf("%q: got %#x, want %#x", text, got, want)
		}
	}
}

func TestSlotsMatchRedisCluster(t *testing.T) {
	if got := CRC16("123456789"); got != 0x31C3 {
		t.Errorf("CRC16 of the digits: %#x", got)
	}
	for key, want := range map[string]int{"somekey": 11058, "foo{hash_tag}": 2515, "bar{hash_tag}": 2515, "foo{bar}{zap}": 5061, "bar": 5061} {
		if got := Slot(key, 16384); got != want {
			t.Errorf("%s: slot %d, want %d", key, got, want)
		}
	}
	for key, hashed := range map[string]string{"foo{}{bar}": "foo{}{bar}", "foo{{bar}}zap": "{bar", "{user1000}.following": "user1000", "{": "{", "a}b{c": "a}b{c"} {
		if got, want := Slot(key, 16384), int(CRC16(hashed))%16384; got != want {
			t.Errorf("%s: slot %d, but %s hashes to slot %d", key, got, hashed, want)
		}
	}
}

func TestJumpGivesPublishedBuckets(t *testing.T) {
	if got := Jump(42, 57); got != 43 {
		t.Errorf("Jump(42, 57): got %d, want 43", got)
	}
	for key, want := range map[uint64]string{ // generated with the paper's code
		0:                  "0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0",
		1:                  "0 0 0 0 0 0 6 6 6 6 6 6 6 6 6 6 6 17 17",
		0xdeadbeef:         "0 1 2 3 3 5 5 5 5 5 5 5 5 5 5 5 16 16 16",
		0x0ddc0ffeebadf00d: "0 1 2 2 2 2 2 2 2 2 2 2 2 2 2 15 15 15 15",
	} {
		var got []string
		for n := range 19 {
			got = append(got, itoa(Jump(key, n+1)))
		}
		if s := strings.Join(got, " "); s != want {
			t.Errorf("%#x: got %s, want %s", key, s, want)
		}
	}
}
