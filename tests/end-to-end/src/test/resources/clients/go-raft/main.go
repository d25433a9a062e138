// Runs three hashicorp/raft servers that start an election only when they get TimeoutNow.
// It prints their addresses, and then one line for each command "NAME SERVER [VALUE]" on standard input.
package main

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"strings"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
)

const raftByte = 1

// serverPort expects a protocol byte on each connection, as Consul's server port does.
type serverPort struct{ net.Listener }

func (p serverPort) Accept() (net.Conn, error) {
	conn, err := p.Listener.Accept()
	if err != nil {
		return nil, err
	}
	first := make([]byte, 1)
	if _, err := io.ReadFull(conn, first); err != nil || first[0] != raftByte {
		conn.Close()
	}
	return conn, nil
}

func (serverPort) Dial(address raft.ServerAddress, timeout time.Duration) (net.Conn, error) {
	conn, err := net.DialTimeout("tcp", string(address), timeout)
	if err == nil {
		_, err = conn.Write([]byte{raftByte})
	}
	return conn, err
}

// register is a state machine that holds the last value written.
type register struct{ value atomic.Value }

func (r *register) Apply(entry *raft.Log) any {
	r.value.Store(string(entry.Data))
	return nil
}

func (r *register) Snapshot() (raft.FSMSnapshot, error) {
	return nil, errors.ErrUnsupported
}

func (r *register) Restore(snapshot io.ReadCloser) error {
	data, err := io.ReadAll(snapshot)
	if string(data) == "damaged" {
		return errors.New("damaged state")
	}
	r.value.Store(string(data))
	return err
}

type server struct {
	*raft.Raft
	state *register
}

func start(id raft.ServerID, listener net.Listener, members raft.Configuration) server {
	config := raft.DefaultConfig()
	config.LocalID = id
	config.LogLevel = "warn"
	config.HeartbeatTimeout, config.ElectionTimeout, config.LeaderLeaseTimeout = time.Hour, time.Hour, time.Hour
	// Followers learn the commit index only with the next entry.
	config.CommitTimeout = time.Hour
	store, snapshots, state := raft.NewInmemStore(), raft.NewInmemSnapshotStore(), &register{}
	transport := raft.NewNetworkTransport(serverPort{listener}, 3, time.Minute, os.Stderr)
	check(raft.BootstrapCluster(config, store, store, snapshots, transport, members))
	node, err := raft.NewRaft(config, state, store, store, snapshots, transport)
	check(err)
	return server{node, state}
}

func (s server) run(command string, arguments []string) any {
	switch command {
	case "write":
		if err := s.Apply([]byte(arguments[0]), time.Minute).Error(); err != nil {
			return err
		}
		return "ok"
	case "read":
		return s.state.value.Load()
	case "leader":
		address, id := s.LeaderWithID()
		return fmt.Sprint(id, "@", address)
	default:
		return s.Stats()[command]
	}
}

func main() {
	var members raft.Configuration
	var listeners []net.Listener
	for _, id := range []raft.ServerID{"c0", "c1", "c2"} {
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		check(err)
		listeners = append(listeners, listener)
		members.Servers = append(members.Servers, raft.Server{ID: id, Address: raft.ServerAddress(listener.Addr().String())})
	}
	servers := map[string]server{}
	for i, member := range members.Servers {
		servers[string(member.ID)] = start(member.ID, listeners[i], members)
		fmt.Println(member.Address)
	}
	for input := bufio.NewScanner(os.Stdin); input.Scan(); {
		words := strings.Fields(input.Text())
		fmt.Println(servers[words[1]].run(words[0], words[2:]))
	}
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
