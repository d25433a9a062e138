// Exercises the Store in kv.go. `go-kv run` uses the agent from the environment. `go-kv certificates DIR` writes
// certificates, and `go-kv https ADDRESS DIR` connects with them.
package main

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

func main() {
	switch os.Args[1] {
	case "certificates":
		exitOn(writeCertificates(os.Args[2]))
	case "run":
		store, err := NewStore("interop/kv", Settings{})
		exitOn(err)
		use(store)
		useTokenAndDatacenter()
	case "https":
		file := func(name string) string { return filepath.Join(os.Args[3], name) }
		settings := Settings{
			Address: os.Args[2], CAFile: file("ca.pem"), CertFile: file("client.pem"), KeyFile: file("client-key.pem"),
		}
		store, err := NewStore("interop/https", settings)
		exitOn(err)
		use(store)
		withoutCertificate, err := NewStore("interop/https", Settings{Address: os.Args[2], CAFile: file("ca.pem")})
		exitOn(err)
		expect(withoutCertificate.Healthy() != nil, "an agent with verify_incoming must reject a client without a certificate")
		withoutCA, err := NewStore("interop/https", Settings{Address: os.Args[2]})
		exitOn(err)
		err = withoutCA.Healthy()
		expect(err != nil && strings.Contains(err.Error(), "certificate"), "a client that does not know the CA: %v", err)
		fmt.Println("https")
		unused, err := NewStore("interop/https", settings)
		exitOn(err)
		holdBlockingQueries(store, unused, 500)
	}
}

func use(store *Store) {
	exitOn(store.Healthy())
	exitOn(store.DeleteAll())
	_, err := store.Get("missing")
	expect(errors.Is(err, ErrNotFound), "missing: %v", err)
	exitOn(store.Set("colour", []byte("blue")))
	value, err := store.Get("colour")
	exitOn(err)
	expect(string(value) == "blue", "colour is %q", value)
	binary := make([]byte, 256)
	for i := range binary {
		binary[i] = byte(i)
	}
	exitOn(store.Set("binary and spaces/ü", binary))
	value, err = store.Get("binary and spaces/ü")
	exitOn(err)
	expect(bytes.Equal(value, binary), "binary is %q", value)
	fmt.Println("set and get")

	values := map[string][]byte{}
	for i := 0; i < 150; i++ {
		values[fmt.Sprintf("batch/%03d", i)] = []byte(strings.Repeat("x", i))
	}
	exitOn(store.Batch(values))
	names, err := store.List("batch/")
	exitOn(err)
	expect(len(names) == 150 && names[149] == "batch/149", "%d names", len(names))
	fmt.Println("batch and list")

	exitOn(store.Delete("colour"))
	exitOn(store.Delete("colour"))
	_, err = store.Get("colour")
	expect(errors.Is(err, ErrNotFound), "deleted: %v", err)
	exitOn(store.DeleteAll())
	names, err = store.List("")
	exitOn(err)
	expect(len(names) == 0, "left: %v", names)
	fmt.Println("delete")
}

// useTokenAndDatacenter checks that a token is ignored while ACLs are disabled, and that datacenters can be selected by name.
func useTokenAndDatacenter() {
	named, err := NewStore("interop/kv", Settings{Token: "11111111-2222-3333-4444-555555555555", Datacenter: "dc1"})
	exitOn(err)
	use(named)
	unknown, err := NewStore("interop/kv", Settings{Datacenter: "nowhere"})
	exitOn(err)
	err = unknown.Set("a", nil)
	expect(err != nil && strings.Contains(err.Error(), "No path to datacenter"), "an unknown datacenter: %v", err)
	fmt.Println("token and datacenter")
}

func expect(ok bool, format string, arguments ...any) {
	if !ok {
		exitOn(fmt.Errorf(format, arguments...))
	}
}

func exitOn(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}
