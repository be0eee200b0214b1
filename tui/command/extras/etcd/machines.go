package etcd

import (
	"context"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// Machines are called when somebody wants to know who is there: who does not answer has gone, and what it has left half done is for
// the others. So a machine that works writes nothing to be known as one that does.

// answering is how long a machine has for its answer.
const answering = 700 * time.Millisecond

const callKey, machinePrefix = root + "call", root + "machine/"

// Enter has this machine answer, until Close.
func (s *Store) Enter() error {
	own := machinePrefix + s.machine
	entered, err := s.change(nil, []clientv3.Op{clientv3.OpPut(own, "")}, nil)
	if err != nil {
		return err
	}
	s.entered = true
	go func() {
		next := entered.Header.Revision + 1 // whoever saw this machine enter may have called by now
		for s.ctx.Err() == nil {
			for call := range s.client.Watch(s.ctx, callKey, clientv3.WithRev(next)) {
				for _, e := range call.Events {
					_, _ = s.client.Put(s.ctx, own, string(e.Kv.Value)) // else this machine is taken for gone, and told of it
				}
				next = max(next, call.Header.Revision+1, call.CompactRevision)
			}
			time.Sleep(pause)
		}
	}()
	return nil
}

// leave says that this machine has gone, so that nobody has to wait for its answer.
func (s *Store) leave() {
	if s.entered {
		ctx, cancel := context.WithTimeout(s.ctx, answering)
		defer cancel()
		_, _ = s.client.Delete(ctx, machinePrefix+s.machine)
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
	present, waiting := map[string]bool{}, map[string]bool{}
	for _, kv := range entered.Kvs {
		waiting[string(kv.Key[len(machinePrefix):])] = true
	}
	delete(waiting, s.machine)
	if len(waiting) == 0 {
		return present, nil
	}
	called, err := s.change(nil, []clientv3.Op{clientv3.OpPut(callKey, s.machine)}, nil)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(s.ctx, answering)
	defer cancel()
	heard := false // else it is not known who is there
	for answer := range s.client.Watch(ctx, machinePrefix, clientv3.WithPrefix(), clientv3.WithRev(called.Header.Revision+1), clientv3.WithCreatedNotify()) {
		heard = answer.Err() == nil
		for _, e := range answer.Events {
			machine := string(e.Kv.Key[len(machinePrefix):])
			if delete(waiting, machine); e.Type == clientv3.EventTypePut {
				present[machine] = true
			}
		}
		if len(waiting) == 0 {
			break
		}
	}
	if !heard {
		return nil, s.explain(context.DeadlineExceeded)
	}
	return present, nil
}
