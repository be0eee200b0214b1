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

// token proves the user with each request. The client would see to that, but sends the expired token along when it asks for a new one,
// which etcd 3.4 refuses.
type token struct {
	user, password string
	held           atomic.Value // a string
}

// GetRequestMetadata is what goes with a request.
func (t *token) GetRequestMetadata(ctx context.Context, _ ...string) (map[string]string, error) {
	request, _ := credentials.RequestInfoFromContext(ctx)
	if held, _ := t.held.Load().(string); held != "" && request.Method != etcdserverpb.Auth_Authenticate_FullMethodName {
		return map[string]string{rpctypes.TokenFieldNameGRPC: held}, nil
	}
	return nil, nil
}

// RequireTransportSecurity is false: etcd has users without TLS too.
func (*token) RequireTransportSecurity() bool { return false }

// renew asks for a new one, where there are users.
func (t *token) renew(ctx context.Context, server *clientv3.Client) error {
	if t.user == "" || t.password == "" {
		return nil
	}
	given, err := server.Authenticate(ctx, t.user, t.password)
	if err == nil {
		t.held.Store(given.Token)
	} else if !errors.Is(err, rpctypes.ErrAuthNotEnabled) {
		return err
	}
	return nil
}

// with asks, and once more where a new token is needed. A server without a leader says so at once, instead of waiting for one.
func (t *token) with(ctx context.Context, server *clientv3.Client, ask func(context.Context) error) error {
	ctx = clientv3.WithRequireLeader(ctx)
	err := ask(ctx)
	if errors.Is(err, rpctypes.ErrInvalidAuthToken) || errors.Is(err, rpctypes.ErrUserEmpty) || errors.Is(err, rpctypes.ErrAuthOldRevision) {
		if err = t.renew(ctx, server); err == nil {
			err = ask(ctx)
		}
	}
	return err
}
