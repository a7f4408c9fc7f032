//go:build !unix

package program

func checkOwner(string) error { return nil }
