// Package etcd keeps what package store keeps, on a cluster of etcd instead of in a file: several machines may then write one
// record. All consensus is etcd's; what is here is how a record lies in its keys, and what a machine that is not alone has to know.
//
//	thuky/1/meeting/ID                        the head: how long the record is, its last hash, what a list says of the meeting
//	thuky/1/log/ID/0000000057/0               an event, as its line; a long one in several parts
//	thuky/1/draft/ID/KEY/MACHINE/0            what a machine keeps beside the record
//	thuky/1/setting/KEY/0                     what the office keeps for every meeting
//	thuky/1/machine/MACHINE                   who is there
//
// A record ends where its head says: what stands behind that is not written yet.
package etcd

import (
	"context"
	"crypto/tls"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"thuky/data/fault"
)

// root begins every key; the number is that of their form.
const root = "thuky/1/"

// How long a request may take. A server that has stopped answers nobody, and the next attempt goes to another one; the first
// attempts are short since a cluster elects a new leader within some seconds.
const (
	firstAttempt = time.Second
	pause        = 50 * time.Millisecond
	opening      = 5 * time.Second // while there is nothing to be seen yet
	patience     = 9 * time.Second
)

// Store is a cluster's records. Its methods are those of store.Store, and may be called from several goroutines.
type Store struct {
	url     string
	client  *clientv3.Client
	config  clientv3.Config // of that
	token   *token
	servers []string    // asked for the time
	secure  *tls.Config // nil where the lines are not
	machine string      // this one, under whose name drafts are kept
	ctx     context.Context
	cancel  context.CancelFunc
	patient time.Duration // as long as an answer is waited for

	away atomic.Bool // nobody answered the last request

	mu      sync.Mutex
	turned  int // how often another server had to be asked
	known   known
	noted   map[string]int64 // drafts and settings, by the revision at which this machine knows them
	entered bool             // this machine answers

	calling sync.Mutex
	present map[string]bool // the machines that answered
	called  time.Time       // when they were asked
}

// Open connects to the cluster at url, "etcd://host1:2379,host2:2379", and asks it something: ErrUnreachable where nobody answers,
// ErrNoPermission where this machine may not read. machine is one plain word, different on every machine.
func Open(url, machine string) (*Store, error) {
	servers, err := parse(url)
	if err != nil {
		return nil, err
	}
	config, err := readConfig()
	if err != nil {
		return nil, err
	}
	secure, err := config.tls()
	if err != nil {
		return nil, err
	}
	s := &Store{url: url, secure: secure, machine: machine, patient: opening, noted: map[string]int64{}}
	s.ctx, s.cancel = context.WithCancel(context.Background())
	scheme := "http://"
	if secure != nil {
		scheme = "https://"
	}
	for _, server := range servers {
		s.servers = append(s.servers, scheme+server)
	}
	s.token = &token{user: config.User, password: config.Password}
	s.config = clientv3.Config{
		Endpoints: s.servers, TLS: secure, Context: s.ctx, MaxUnaryRetries: 1, // try asks again, and another server
		DialOptions: []grpc.DialOption{grpc.WithConnectParams(grpc.ConnectParams{ // a server that is back is soon found
			Backoff:           backoff.Config{BaseDelay: pause, Multiplier: 1.6, Jitter: 0.2, MaxDelay: firstAttempt},
			MinConnectTimeout: firstAttempt,
		}), grpc.WithPerRPCCredentials(s.token)},
		DialTimeout: firstAttempt, DialKeepAliveTime: 10 * time.Second, DialKeepAliveTimeout: firstAttempt,
		Logger: zap.NewNop(), // standard error is the secretary's screen
	}
	if s.client, err = clientv3.New(s.config); err != nil {
		defer s.cancel()
		return nil, s.explain(err)
	}
	err = s.try(firstAttempt, func(ctx context.Context) error { return s.token.renew(ctx, s.client) })
	if err == nil {
		_, err = s.get(root+"meeting/", clientv3.WithPrefix(), clientv3.WithCountOnly())
	}
	if err != nil {
		return nil, errors.Join(err, s.Close())
	}
	s.patient = patience
	return s, nil
}

// Path is the cluster's address, as --db takes it.
func (s *Store) Path() string { return s.url }

// Close lets go of the cluster.
func (s *Store) Close() error {
	s.leave()
	s.cancel()
	if err := s.client.Close(); err != nil && !errors.Is(err, context.Canceled) {
		return err
	}
	return nil
}

// try asks until there is an answer, or patience is over; attempt is how long the first server has for it. What is asked must do no harm when it is done twice.
func (s *Store) try(attempt time.Duration, ask func(context.Context) error) error {
	over := time.Now().Add(s.patient)
	if s.away.Load() { // who waits has waited enough
		over = time.Now().Add(firstAttempt)
	}
	for {
		server := s.server()
		ctx, cancel := context.WithTimeout(s.ctx, max(pause, min(attempt, time.Until(over))))
		err := s.token.with(ctx, s.client, ask)
		late := ctx.Err() != nil // whatever the server calls it
		cancel()
		again := err != nil && (late || passing(err))
		if again { // also after the last attempt: this one may stay away when the others are back
			s.turn(server)
		}
		if !again || time.Now().After(over) || s.ctx.Err() != nil {
			s.away.Store(again)
			return s.explain(err)
		}
		time.Sleep(pause)
		if late {
			attempt += attempt / 2 // a slow line needs longer
		}
	}
}

// server is the number of the one that is asked; at first any is.
func (s *Store) server() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.turned
}

// turn has the next server asked instead of one that did not answer, and it alone: the client would go on asking that one in its turn.
func (s *Store) turn(from int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.turned == from {
		s.turned++
		s.client.SetEndpoints(s.servers[s.turned%len(s.servers)])
	}
}

// passing tells what another server, or the same one a moment later, may answer otherwise.
func passing(err error) bool {
	switch code(err) {
	case codes.Unavailable, codes.DeadlineExceeded, codes.Canceled:
		return true
	}
	return errors.Is(err, rpctypes.ErrCompacted) // what was being read was tidied away: it is read anew
}

func code(err error) codes.Code {
	if known, ok := errors.AsType[rpctypes.EtcdError](err); ok {
		return known.Code()
	}
	if errors.Is(err, context.DeadlineExceeded) || status.Convert(err).Message() == context.DeadlineExceeded.Error() { // 3.4: "Unknown"
		return codes.DeadlineExceeded
	}
	if errors.Is(err, context.Canceled) {
		return codes.Canceled
	}
	return status.Code(err)
}

// explain makes an error of the cluster one that a person can read.
func (s *Store) explain(err error) error {
	if err == nil || errors.As(err, new(*fault.Error)) {
		return err
	}
	kind := fault.ErrUnreachable
	switch {
	case s.ctx.Err() != nil:
		kind = fault.ErrClosed
	case errors.Is(err, rpctypes.ErrNoSpace):
		kind = fault.ErrQuota
	case code(err) == codes.PermissionDenied, code(err) == codes.Unauthenticated,
		errors.Is(err, rpctypes.ErrAuthFailed),
		errors.Is(err, rpctypes.ErrUserEmpty), errors.Is(err, rpctypes.ErrAuthNotEnabled):
		kind = fault.ErrCredentials
	}
	return &fault.Error{Kind: kind, Path: s.url, Cause: err}
}

func (s *Store) get(key string, how ...clientv3.OpOption) (found *clientv3.GetResponse, err error) {
	err = s.try(firstAttempt, func(ctx context.Context) (err error) {
		found, err = s.client.Get(ctx, key, how...)
		return err
	})
	return found, err
}

// change does a transaction: what then says if every condition holds, else what otherwise says.
func (s *Store) change(
	conditions []clientv3.Cmp, then, otherwise []clientv3.Op,
) (done *clientv3.TxnResponse, err error) {
	const each = 30 * time.Millisecond // a slow server needs it for a hundred events
	attempt := firstAttempt + time.Duration(len(then))*each
	err = s.try(attempt, func(ctx context.Context) (err error) {
		done, err = s.client.Txn(ctx).If(conditions...).Then(then...).Else(otherwise...).Commit()
		return err
	})
	return done, err
}
