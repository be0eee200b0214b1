package etcd

import (
	"context"
	"slices"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// Presence is checked on demand, by a ping. A machine that does not answer
// counts as gone, and others may take over its drafts. A working machine
// therefore writes no heartbeats.

// pingTimeout is how long a machine has to answer a ping.
const pingTimeout = 700 * time.Millisecond

const pingKey, machinePrefix = keyPrefix + "call", keyPrefix + "machine/"

// registerMachine adds this machine to the cluster's list of machines. Until Close, it
// then answers the pings by which the others check that it is still
// running.
func (s *clusterStore) registerMachine() error {
	response, err := s.transact(nil, []clientv3.Op{clientv3.OpPut(machinePrefix+s.machine, "")}, nil)
	if err != nil {
		return err
	}
	s.registered = true
	// Listen on every server, because noticing that one has failed takes longer
	// than a ping lasts.
	for _, address := range s.servers {
		config := s.config
		config.Endpoints = []string{address}
		server, err := clientv3.New(config)
		if err != nil {
			return s.wrapError(err)
		}
		go s.answerPings(server, response.Header.Revision) // a ping may already have started
	}
	return nil
}

// answerPings watches one server for pings, by which other machines
// check that this one is running. It answers each one that is newer than the
// given revision, until the store is closed.
func (s *clusterStore) answerPings(server *clientv3.Client, answered int64) {
	defer func() { _ = server.Close() }()
	answer := func(ctx context.Context) error {
		call, err := server.Get(ctx, pingKey)
		if err == nil && len(call.Kvs) > 0 && call.Kvs[0].ModRevision > answered {
			_, err = server.Put(ctx, machinePrefix+s.machine, string(call.Kvs[0].Value))
		}
		if err == nil {
			answered = call.Header.Revision
		}
		return err
	}
	for s.ctx.Err() == nil {
		ctx, cancel := context.WithTimeout(s.ctx, attemptTimeout)
		err := s.token.withRenewal(ctx, server, answer)
		cancel()
		switch {
		case err == nil:
			waitForKey(s.ctx, server, pingKey, answered)
		case isTransient(err):
			time.Sleep(retryDelay)
		default:
			time.Sleep(attemptTimeout)
		}
	}
}

// unregisterMachine removes this machine from the cluster's list of machines, so that
// the others do not wait for it to answer.
func (s *clusterStore) unregisterMachine() {
	if s.registered {
		ctx, cancel := context.WithTimeout(s.ctx, pingTimeout)
		defer cancel()
		_ = s.token.withRenewal(ctx, s.client, func(ctx context.Context) error {
			_, err := s.client.Delete(ctx, machinePrefix+s.machine)
			return err
		})
	}
}

// isMachineGone reports whether the named machine has stopped responding. It reuses
// the result of a recent check, unless that is older than the revision wroteAt, at which
// the machine is known to have written. The machine may have started or stopped since.
func (s *clusterStore) isMachineGone(machine string, wroteAt int64) (bool, error) {
	s.pingMu.Lock()
	defer s.pingMu.Unlock()
	if time.Since(s.lastPing) > requestTimeout || wroteAt > s.pingRevision {
		present, err := s.pingMachines()
		if err != nil {
			s.lastPing = time.Time{}
			return false, err
		}
		s.present, s.lastPing = present, time.Now()
	}
	return !s.present[machine], nil
}

// pingMachines asks all machines that use the cluster to respond, and returns those
// that do so in time. It returns nil at once if no other machine is registered.
// The caller must hold pingMu.
func (s *clusterStore) pingMachines() (present map[string]bool, err error) {
	machines, err := s.get(machinePrefix, clientv3.WithPrefix(), clientv3.WithKeysOnly())
	if err != nil {
		return nil, err
	}
	s.pingRevision = machines.Header.Revision

	isOther := func(kv *mvccpb.KeyValue) bool { return string(kv.Key) != machinePrefix+s.machine }
	if !slices.ContainsFunc(machines.Kvs, isOther) {
		return nil, nil
	}

	call, err := s.transact(nil, []clientv3.Op{clientv3.OpPut(pingKey, s.machine)}, nil)
	if err != nil {
		return nil, err
	}

	// Poll for the answers. A watch on an isolated server would report none.
	deadline, hardLimit := time.Now().Add(pingTimeout), time.Now().Add(requestTimeout)
	for ; ; time.Sleep(retryDelay) {
		sent, server := time.Now(), s.currentServer()
		if machines, err = s.get(machinePrefix, clientv3.WithPrefix(), clientv3.WithKeysOnly()); err != nil {
			return nil, err
		}

		// Whatever delayed this read has delayed the answers too.
		delayed := s.currentServer() != server || time.Since(sent) > pingTimeout/2
		if delayed && sent.Before(hardLimit) {
			deadline = time.Now().Add(attemptTimeout + pingTimeout)
		}

		present = map[string]bool{}
		for _, kv := range machines.Kvs {
			machine := string(kv.Key[len(machinePrefix):])
			if kv.ModRevision > call.Header.Revision || machine == s.machine {
				present[machine] = true
			}
		}
		if len(present) == len(machines.Kvs) || sent.After(deadline) {
			return present, nil
		}
	}
}
