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

// keyPrefix starts every key. The number is the version of the key layout.
const keyPrefix = "thuky/1/"

// Request timeouts. A hung server answers nobody, so a retry goes to another
// one. Early attempts are short, because a cluster elects a new leader within
// seconds.
const (
	attemptTimeout = time.Second
	retryDelay     = 50 * time.Millisecond
	openTimeout    = 5 * time.Second // for all attempts, while the screen is still empty
	requestTimeout = 9 * time.Second // for all attempts
)

// A clusterStore holds meeting records on a cluster. Its methods mirror those
// of store.Store, and it is safe for concurrent use.
type clusterStore struct {
	url       string
	client    *clientv3.Client
	config    clientv3.Config // of client
	token     *authToken
	servers   []string    // URLs of all servers
	tlsConfig *tls.Config // nil without TLS
	machine   string      // this machine's name, which is part of its draft keys
	ctx       context.Context
	cancel    context.CancelFunc
	timeout   time.Duration // how long to keep retrying a request

	unreachable atomic.Bool // the last request got no answer

	mu             sync.Mutex
	switches       int // number of switches to another server
	cache          cachedRecord
	knownRevisions map[string]int64 // the last revision seen of each draft and setting
	takenOver      map[string]bool  // the drafts, by key prefix, that are as another machine left them
	registered     bool             // this machine answers pings

	pingMu       sync.Mutex
	present      map[string]bool // the machines that answered the last ping
	lastPing     time.Time
	pingRevision int64 // the cluster's revision when the last ping began
}

// openCluster connects to the cluster at url, such as
// "etcd://host1:2379,host2:2379", and makes a test request. It returns
// fault.ErrUnreachable if no server answers, and fault.ErrCredentials if this
// machine may not read. The parameter "machine" is this machine's unique name,
// a plain word.
func openCluster(url, machine string) (*clusterStore, error) {
	servers, err := parseAddress(url)
	if err != nil {
		return nil, err
	}
	config, err := readAuthConfig()
	if err != nil {
		return nil, err
	}
	tlsConfig, err := config.tlsConfig()
	if err != nil {
		return nil, err
	}

	s := &clusterStore{
		url: url, tlsConfig: tlsConfig, machine: machine, timeout: openTimeout,
		knownRevisions: map[string]int64{}, takenOver: map[string]bool{},
	}
	s.ctx, s.cancel = context.WithCancel(context.Background())
	scheme := "http://"
	if tlsConfig != nil {
		scheme = "https://"
	}
	for _, server := range servers {
		s.servers = append(s.servers, scheme+server)
	}
	s.token = &authToken{user: config.User, password: config.Password}

	connectParams := grpc.ConnectParams{ // a short backoff finds a restarted server quickly
		Backoff: backoff.Config{
			BaseDelay: retryDelay, Multiplier: 1.6, Jitter: 0.2, MaxDelay: attemptTimeout,
		},
		MinConnectTimeout: attemptTimeout,
	}
	dialOptions := []grpc.DialOption{grpc.WithConnectParams(connectParams), grpc.WithPerRPCCredentials(s.token)}
	s.config = clientv3.Config{
		Endpoints:            s.servers,
		TLS:                  tlsConfig,
		Context:              s.ctx,
		MaxUnaryRetries:      1, // withRetry retries, on another server
		DialOptions:          dialOptions,
		DialTimeout:          attemptTimeout,
		DialKeepAliveTime:    10 * time.Second,
		DialKeepAliveTimeout: attemptTimeout,
		Logger:               zap.NewNop(), // standard error is the user's screen
	}
	if s.client, err = clientv3.New(s.config); err != nil {
		defer s.cancel()
		return nil, s.wrapError(err)
	}

	err = s.withRetry(attemptTimeout, func(ctx context.Context) error { return s.token.renew(ctx, s.client) })
	if err == nil {
		_, err = s.get(keyPrefix+"meeting/", clientv3.WithPrefix(), clientv3.WithCountOnly())
	}
	if err != nil {
		return nil, errors.Join(err, s.Close())
	}

	s.timeout = requestTimeout
	return s, nil
}

// Path returns the address of the cluster, in the form that --db accepts.
func (s *clusterStore) Path() string { return s.url }

// Close unregisters this machine and disconnects from the cluster.
func (s *clusterStore) Close() error {
	s.unregisterMachine()
	s.cancel()
	if err := s.client.Close(); err != nil && !errors.Is(err, context.Canceled) {
		return err
	}
	return nil
}

// withRetry repeats a request until the cluster answers or s.timeout passes,
// switching servers after each transient failure. The duration is the time
// limit for the first attempt. The request must be idempotent.
func (s *clusterStore) withRetry(attempt time.Duration, request func(context.Context) error) error {
	deadline := time.Now().Add(s.timeout)
	if s.unreachable.Load() { // the user has already waited the full timeout once
		deadline = time.Now().Add(attemptTimeout)
	}
	for {
		server := s.currentServer()
		ctx, cancel := context.WithTimeout(s.ctx, max(retryDelay, min(attempt, time.Until(deadline))))
		err := s.token.withRenewal(ctx, s.client, request)
		timedOut := ctx.Err() != nil // whatever error the server returned
		cancel()
		retry := err != nil && (timedOut || isTransient(err))
		if retry { // even after the last attempt, since this server may be the last to recover
			s.switchServer(server)
		}
		if !retry || time.Now().After(deadline) || s.ctx.Err() != nil {
			s.unreachable.Store(retry)
			return s.wrapError(err)
		}
		time.Sleep(retryDelay)
		if timedOut {
			attempt += attempt / 2 // a slow connection needs longer
		}
	}
}

// currentServer returns the number of times that the client has switched
// servers, which identifies the server in use. While it is 0, the client may
// use any server.
func (s *clusterStore) currentServer() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.switches
}

// switchServer moves from the server that failed to the next one, unless
// another goroutine already has. It restricts the client to that server,
// because round-robin would keep returning to the failed one.
func (s *clusterStore) switchServer(from int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.switches == from {
		s.switches++
		s.client.SetEndpoints(s.servers[s.switches%len(s.servers)])
	}
}

// isTransient reports whether a request that failed with err may succeed on
// another server, or a moment later.
func isTransient(err error) bool {
	switch grpcCode(err) {
	case codes.Unavailable, codes.DeadlineExceeded, codes.Canceled:
		return true
	}
	return errors.Is(err, rpctypes.ErrCompacted) // the revision was compacted, so read again
}

// grpcCode returns the gRPC status code of an etcd, gRPC or context error.
func grpcCode(err error) codes.Code {
	if etcdErr, ok := errors.AsType[rpctypes.EtcdError](err); ok {
		return etcdErr.Code()
	}
	// etcd 3.4 reports its own deadline with the code Unknown.
	if errors.Is(err, context.DeadlineExceeded) || status.Convert(err).Message() == context.DeadlineExceeded.Error() {
		return codes.DeadlineExceeded
	}
	if errors.Is(err, context.Canceled) {
		return codes.Canceled
	}
	return status.Code(err)
}

// wrapError converts an error from the cluster to a *fault.Error with a message
// for the user.
func (s *clusterStore) wrapError(err error) error {
	if err == nil || errors.As(err, new(*fault.Error)) {
		return err
	}
	kind := fault.ErrUnreachable
	switch {
	case s.ctx.Err() != nil:
		kind = fault.ErrClosed
	case errors.Is(err, rpctypes.ErrNoSpace):
		kind = fault.ErrQuota
	case grpcCode(err) == codes.PermissionDenied, grpcCode(err) == codes.Unauthenticated,
		errors.Is(err, rpctypes.ErrAuthFailed),
		errors.Is(err, rpctypes.ErrUserEmpty), errors.Is(err, rpctypes.ErrAuthNotEnabled):
		kind = fault.ErrCredentials
	}
	return &fault.Error{Kind: kind, Path: s.url, Cause: err}
}

// get reads key, with retries.
func (s *clusterStore) get(key string, options ...clientv3.OpOption) (found *clientv3.GetResponse, err error) {
	err = s.withRetry(attemptTimeout, func(ctx context.Context) (err error) {
		found, err = s.client.Get(ctx, key, options...)
		return err
	})
	return found, err
}

// transact runs an etcd transaction, with retries. It applies the first list of
// operations if all conditions are true, and the second list if not.
func (s *clusterStore) transact(
	conditions []clientv3.Cmp, then, otherwise []clientv3.Op,
) (response *clientv3.TxnResponse, err error) {
	const timePerOp = 30 * time.Millisecond // enough for 100 events on a slow server
	attempt := attemptTimeout + time.Duration(len(then))*timePerOp
	err = s.withRetry(attempt, func(ctx context.Context) (err error) {
		response, err = s.client.Txn(ctx).If(conditions...).Then(then...).Else(otherwise...).Commit()
		return err
	})
	return response, err
}
