package etcd

import (
	"cmp"
	"crypto/tls"
	"errors"
	"io"
	"io/fs"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"strings"

	"github.com/pelletier/go-toml/v2"
	"go.etcd.io/etcd/client/pkg/v3/transport"

	"thuky/data/fault"
	"thuky/data/place"
	"thuky/data/regular"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
)

// Scheme is the prefix of a cluster address.
const Scheme = "etcd://"

// serverListPattern matches a list of servers that ends in a port. It needs two
// characters before the colon, to exclude Windows drive letters.
var serverListPattern = lazy.Regexp(`^[\w.,:\[\]-]{2,}:\d+/?$`)

// checkMissingScheme returns an error if path is not an existing file and looks
// like a cluster address without "etcd://", such as host:2379 or the form that
// etcdctl accepts. The meeting would otherwise be recorded in a new file of
// that name, which no other machine sees.
func checkMissingScheme(path string) error {
	servers := strings.NewReplacer("http://", "", "https://", "").Replace(path)
	if !serverListPattern().MatchString(servers) {
		return nil
	}
	if _, err := os.Stat(path); err == nil {
		return nil
	}
	return lang.Errorf(fault.ErrAddress, lang.Text{
		"Không tìm thấy tệp %s. Nếu đây là địa chỉ cụm máy chủ, hãy dùng --db %s.",
		"Cannot find the file %s. If you meant a cluster, use --db %s.",
	}, path, Scheme+servers)
}

// parseAddress returns the servers of a cluster address as host:port. It
// rejects a user name or password, which would be visible in the process list.
func parseAddress(address string) ([]string, error) {
	addressError := func(message lang.Text) error { return lang.Errorf(fault.ErrAddress, message) }
	hosts, _ := strings.CutPrefix(address, Scheme)
	if strings.Contains(hosts, "@") {
		return nil, addressError(lang.Text{
			"Địa chỉ sau --db không được chứa tên đăng nhập và mật khẩu, " +
				"vì người dùng khác trên máy có thể thấy. Hãy ghi vào etcd.toml hoặc ETCDCTL_USER.",
			"The address in --db must not contain a user name or password, " +
				"because other users of this computer could see them. Put them in etcd.toml or ETCDCTL_USER.",
		})
	}
	servers := strings.Split(strings.TrimSuffix(hosts, "/"), ",")
	for i, server := range servers {
		if u, err := url.Parse("//" + server); err != nil || u.Hostname() == "" || u.Path != "" || u.RawQuery != "" {
			return nil, addressError(lang.Text{
				"Địa chỉ cụm máy chủ sau --db không hợp lệ. " +
					"Hãy viết theo mẫu etcd://may1:2379,may2:2379,may3:2379.",
				"The cluster address in --db is invalid. Use the form etcd://host1:2379,host2:2379,host3:2379.",
			})
		} else if u.Port() == "" {
			servers[i] = net.JoinHostPort(u.Hostname(), "2379")
		}
	}
	return servers, nil
}

// An authConfig says how this machine authenticates to a cluster. It comes from
// etcd.toml, or from etcdctl's environment variables such as ETCDCTL_CACERT.
type authConfig struct {
	User     string `toml:"user"` // or user:password, as in etcdctl
	Password string `toml:"password"`
	CACert   string `toml:"cacert"`
	Cert     string `toml:"cert"`
	Key      string `toml:"key"`
	TLS      bool   `toml:"tls"` // use TLS with the system's certificate authorities
}

// ConfigPath returns the path of etcd.toml, the file with this machine's
// credentials for the cluster. It is next to the default database.
func ConfigPath() (string, error) {
	database, err := place.DefaultPath()
	return filepath.Join(filepath.Dir(database), "etcd.toml"), err
}

// readAuthConfig reads etcd.toml, if it exists, and applies the environment.
func readAuthConfig() (*authConfig, error) {
	path, err := ConfigPath()
	if err != nil {
		return nil, err
	}
	c := &authConfig{}
	f, err := regular.Open(path)
	if err == nil {
		const maxBytes = 1 << 16
		err = errors.Join(toml.NewDecoder(io.LimitReader(f, maxBytes)).DisallowUnknownFields().Decode(c), f.Close())
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		configErr := lang.Errorf(fault.ErrAddress, lang.Text{
			"Tệp %s có lỗi ở dòng %d. Mỗi dòng ghi một trong các mục user, password, cacert, cert, key, tls, " +
				`ví dụ user = "thuky".`,
			"%s has an error on line %d. Each line must set user, password, cacert, cert, key or tls, " +
				`as in user = "thuky".`,
		}, fault.OneLine(path), tomlErrorLine(err))
		configErr.Cause = err
		return nil, configErr
	}
	c.applyEnv(os.Getenv)
	return c, nil
}

// tomlErrorLine returns the line that a TOML error refers to, or 1 if that is
// unknown.
func tomlErrorLine(err error) int {
	line := 1
	if decodeErr := new(toml.DecodeError); errors.As(err, &decodeErr) {
		line, _ = decodeErr.Position()
	} else if unknown := new(toml.StrictMissingError); errors.As(err, &unknown) && len(unknown.Errors) > 0 {
		line, _ = unknown.Errors[0].Position()
	}
	return line
}

// applyEnv overrides the settings from the file with etcdctl's environment
// variables.
func (c *authConfig) applyEnv(getenv func(string) string) {
	for _, user := range []string{c.User, getenv("ETCDCTL_USER")} {
		if name, password, hasPassword := strings.Cut(user, ":"); hasPassword {
			c.User, c.Password = name, password
		} else {
			c.User = cmp.Or(user, c.User)
		}
	}
	fields := map[*string]string{&c.Password: "PASSWORD", &c.CACert: "CACERT", &c.Cert: "CERT", &c.Key: "KEY"}
	for field, name := range fields {
		*field = cmp.Or(getenv("ETCDCTL_"+name), *field)
	}
	c.TLS = c.TLS || c.CACert != "" || c.Cert != "" || getenv("ETCDCTL_INSECURE_TRANSPORT") == "false"
}

// tlsConfig returns the TLS configuration, or nil if TLS is off.
func (c *authConfig) tlsConfig() (*tls.Config, error) {
	if !c.TLS {
		return nil, nil
	}
	files := transport.TLSInfo{TrustedCAFile: c.CACert, CertFile: c.Cert, KeyFile: c.Key}
	config, err := files.ClientConfig()
	if err != nil {
		certErr := lang.Errorf(fault.ErrAddress, lang.Text{
			"Không dùng được chứng thư số để kết nối với cụm máy chủ. " +
				"Hãy kiểm tra cacert, cert và key trong etcd.toml, hoặc ETCDCTL_CACERT, ETCDCTL_CERT, ETCDCTL_KEY.",
			"Cannot use the certificates for the cluster. " +
				"Check cacert, cert and key in etcd.toml, or ETCDCTL_CACERT, ETCDCTL_CERT and ETCDCTL_KEY.",
		})
		certErr.Cause = err
		return nil, certErr
	}
	return config, nil
}
