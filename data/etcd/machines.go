package etcd

import (
	"context"
	"slices"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// Machines are called when somebody wants to know who is there: who does not answer has gone, and what it has left half done is for
// the others. So a machine that works writes nothing to be known as one that does.

// answering is how long a machine has for its answer.
const answering = 700 * time.Millisecond

const callKey, machinePrefix = root + "call", root + "machine/"

// Enter has this machine answer, until Close.
func (s *Store) Enter() error {
	entered, err := s.change(nil, []clientv3.Op{clientv3.OpPut(machinePrefix+s.machine, "")}, nil)
	if err != nil {
		return err
	}
	s.entered = true
	for _, address := range s.servers { // at each: that one hangs, or is cut off, is found out later than a call is over
		config := s.config
		config.Endpoints = []string{address}
		server, err := clientv3.New(config)
		if err != nil {
			return s.explain(err)
		}
		go s.listen(server, entered.Header.Revision) // whoever saw this machine enter may have called by now
	}
	return nil
}

// listen answers the calls after a revision of which one server tells.
func (s *Store) listen(server *clientv3.Client, answered int64) {
	defer func() { _ = server.Close() }()
	answer := func(ctx context.Context) error {
		call, err := server.Get(ctx, callKey)
		if err == nil && len(call.Kvs) > 0 && call.Kvs[0].ModRevision > answered {
			_, err = server.Put(ctx, machinePrefix+s.machine, string(call.Kvs[0].Value))
		}
		if err == nil {
			answered = call.Header.Revision
		}
		return err
	}
	for s.ctx.Err() == nil {
		ctx, cancel := context.WithTimeout(s.ctx, firstAttempt)
		err := s.token.with(ctx, server, answer)
		switch cancel(); {
		case err == nil:
			watch(s.ctx, server, callKey, answered)
		case passing(err):
			time.Sleep(pause)
		default:
			time.Sleep(firstAttempt)
		}
	}
}

// leave says that this machine has gone, so that nobody has to wait for its answer.
func (s *Store) leave() {
	if s.entered {
		ctx, cancel := context.WithTimeout(s.ctx, answering)
		defer cancel()
		_ = s.token.with(ctx, s.client, func(ctx context.Context) error {
			_, err := s.client.Delete(ctx, machinePrefix+s.machine)
			return err
		})
	}
}

// absent reports whether a machine has gone.
func (s *Store) absent(machine string) (bool, error) {
	s.calling.Lock()
	defer s.calling.Unlock()
	if time.Since(s.called) > patience {
		present, err := s.call()
		if err != nil {
			return false, err
		}
		s.present, s.called = present, time.Now()
	}
	return !s.present[machine], nil
}

// call finds out who is there: all who answer, and nobody else is waited for.
func (s *Store) call() (present map[string]bool, err error) {
	entered, err := s.get(machinePrefix, clientv3.WithPrefix(), clientv3.WithKeysOnly())
	if err != nil {
		return nil, err
	}
	if !slices.ContainsFunc(entered.Kvs, func(kv *mvccpb.KeyValue) bool { return string(kv.Key) != machinePrefix+s.machine }) {
		return nil, nil
	}
	called, err := s.change(nil, []clientv3.Op{clientv3.OpPut(callKey, s.machine)}, nil)
	if err != nil {
		return nil, err
	}
	// The answers are read, not watched for: a server that is cut off would tell of none.
	for over, end := time.Now().Add(answering), time.Now().Add(patience); ; time.Sleep(pause) {
		asked, server := time.Now(), s.server()
		if entered, err = s.get(machinePrefix, clientv3.WithPrefix(), clientv3.WithKeysOnly()); err != nil {
			return nil, err
		}
		if (s.server() != server || time.Since(asked) > answering/2) && asked.Before(end) { // what held this up has held up the answers
			over = time.Now().Add(firstAttempt + answering)
		}
		present = map[string]bool{}
		for _, kv := range entered.Kvs {
			if machine := string(kv.Key[len(machinePrefix):]); kv.ModRevision > called.Header.Revision || machine == s.machine {
				present[machine] = true
			}
		}
		if len(present) == len(entered.Kvs) || asked.After(over) {
			return present, nil
		}
	}
}
