package etcd

import (
	"context"
	"slices"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// Presence is checked on demand, by a roll call. A machine that does not answer
// counts as gone, and others may take over its drafts. A working machine
// therefore writes no heartbeats.

// rollCallTimeout is how long a machine has to answer a roll call.
const rollCallTimeout = 700 * time.Millisecond

const rollCallKey, machinePrefix = keyPrefix + "call", keyPrefix + "machine/"

// register makes this machine answer roll calls until Close.
func (s *clusterStore) register() error {
	response, err := s.transact(nil, []clientv3.Op{clientv3.OpPut(machinePrefix+s.machine, "")}, nil)
	if err != nil {
		return err
	}
	s.registered = true
	// Listen on every server, because noticing that one has failed takes longer
	// than a roll call lasts.
	for _, address := range s.servers {
		config := s.config
		config.Endpoints = []string{address}
		server, err := clientv3.New(config)
		if err != nil {
			return s.wrapError(err)
		}
		go s.answerRollCalls(server, response.Header.Revision) // a roll call may already have started
	}
	return nil
}

// answerRollCalls watches one server, and answers every roll call made after
// the revision answered, until the store is closed.
func (s *clusterStore) answerRollCalls(server *clientv3.Client, answered int64) {
	defer func() { _ = server.Close() }()
	answer := func(ctx context.Context) error {
		call, err := server.Get(ctx, rollCallKey)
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
			waitForKey(s.ctx, server, rollCallKey, answered)
		case isTransient(err):
			time.Sleep(retryDelay)
		default:
			time.Sleep(attemptTimeout)
		}
	}
}

// unregister removes this machine's key, so that no roll call waits for it.
func (s *clusterStore) unregister() {
	if s.registered {
		ctx, cancel := context.WithTimeout(s.ctx, rollCallTimeout)
		defer cancel()
		_ = s.token.withRenewal(ctx, s.client, func(ctx context.Context) error {
			_, err := s.client.Delete(ctx, machinePrefix+s.machine)
			return err
		})
	}
}

// isAbsent reports whether a machine has gone. It reuses a recent roll call.
func (s *clusterStore) isAbsent(machine string) (bool, error) {
	s.rollCallMu.Lock()
	defer s.rollCallMu.Unlock()
	if time.Since(s.lastRollCall) > requestTimeout {
		present, err := s.rollCall()
		if err != nil {
			return false, err
		}
		s.present, s.lastRollCall = present, time.Now()
	}
	return !s.present[machine], nil
}

// rollCall returns the registered machines that answer in time. It returns nil
// at once if no other machine is registered.
func (s *clusterStore) rollCall() (present map[string]bool, err error) {
	machines, err := s.get(machinePrefix, clientv3.WithPrefix(), clientv3.WithKeysOnly())
	if err != nil {
		return nil, err
	}
	isOther := func(kv *mvccpb.KeyValue) bool { return string(kv.Key) != machinePrefix+s.machine }
	if !slices.ContainsFunc(machines.Kvs, isOther) {
		return nil, nil
	}
	call, err := s.transact(nil, []clientv3.Op{clientv3.OpPut(rollCallKey, s.machine)}, nil)
	if err != nil {
		return nil, err
	}
	// Poll for the answers. A watch on an isolated server would report none.
	deadline, hardLimit := time.Now().Add(rollCallTimeout), time.Now().Add(requestTimeout)
	for ; ; time.Sleep(retryDelay) {
		sent, server := time.Now(), s.currentServer()
		if machines, err = s.get(machinePrefix, clientv3.WithPrefix(), clientv3.WithKeysOnly()); err != nil {
			return nil, err
		}
		// Whatever delayed this read has delayed the answers too.
		delayed := s.currentServer() != server || time.Since(sent) > rollCallTimeout/2
		if delayed && sent.Before(hardLimit) {
			deadline = time.Now().Add(attemptTimeout + rollCallTimeout)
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
