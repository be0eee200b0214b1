package etcd

import (
	"context"
	"errors"
	"sync/atomic"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc/credentials"
)

// An authToken authenticates each request. The etcd client could do this
// itself, but it sends the expired token when it asks for a new one, which etcd
// 3.4 rejects.
type authToken struct {
	user, password string
	value          atomic.Value // the token, a string
}

// GetRequestMetadata implements credentials.PerRPCCredentials. It adds the
// token to every request except the one that renews it.
func (t *authToken) GetRequestMetadata(ctx context.Context, _ ...string) (map[string]string, error) {
	request, _ := credentials.RequestInfoFromContext(ctx)
	token, _ := t.value.Load().(string)
	if token != "" && request.Method != etcdserverpb.Auth_Authenticate_FullMethodName {
		return map[string]string{rpctypes.TokenFieldNameGRPC: token}, nil
	}
	return nil, nil
}

// RequireTransportSecurity returns false, because etcd supports users without
// TLS.
func (*authToken) RequireTransportSecurity() bool { return false }

// renew gets a new token. It does nothing without credentials, or if the
// cluster has authentication turned off.
func (t *authToken) renew(ctx context.Context, server *clientv3.Client) error {
	if t.user == "" || t.password == "" {
		return nil
	}
	response, err := server.Authenticate(ctx, t.user, t.password)
	if err == nil {
		t.value.Store(response.Token)
	} else if !errors.Is(err, rpctypes.ErrAuthNotEnabled) {
		return err
	}
	return nil
}

// withRenewal runs a request, and runs it again with a new authentication token
// if the old one was rejected. It also makes the request fail at once on a
// server that has no leader, instead of waiting for an election.
func (t *authToken) withRenewal(
	ctx context.Context, server *clientv3.Client, request func(context.Context) error,
) error {
	ctx = clientv3.WithRequireLeader(ctx)
	err := request(ctx)
	needsToken := errors.Is(err, rpctypes.ErrInvalidAuthToken) || errors.Is(err, rpctypes.ErrUserEmpty) ||
		errors.Is(err, rpctypes.ErrAuthOldRevision)
	if needsToken {
		if err = t.renew(ctx, server); err == nil {
			err = request(ctx)
		}
	}
	return err
}
