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

// Scheme begins the address of a cluster.
const Scheme = "etcd://"

// Is reports whether a database is named that lies on a cluster.
func Is(path string) bool { return strings.HasPrefix(path, Scheme) }

// endsInAPort matches servers as an address lists them. One letter before the colon is a drive of Windows.
var endsInAPort = lazy.Regexp(`^[\w.,:\[\]-]{2,}:\d+/?$`)

// meant asks about servers that are named without the Scheme, or as etcdctl takes them: the meeting would be recorded in a new file
// of that name, which no other machine sees.
func meant(path string) error {
	servers := strings.NewReplacer("http://", "", "https://", "").Replace(path)
	if !endsInAPort().MatchString(servers) {
		return nil
	}
	if _, err := os.Stat(path); err == nil {
		return nil
	}
	return lang.Errorf(fault.ErrAddress, lang.Text{
		"Không có tệp %s: có phải là --db %s, tức cụm máy chủ?",
		"There is no file %s: do you mean --db %s, the cluster?",
	}, path, Scheme+servers)
}

// parse reads the servers of an address. A name or a password in it would stand in the list of processes.
func parse(address string) ([]string, error) {
	wrong := func(say lang.Text) error { return lang.Errorf(fault.ErrAddress, say) }
	hosts, _ := strings.CutPrefix(address, Scheme)
	if strings.Contains(hosts, "@") {
		return nil, wrong(lang.Text{
			"Địa chỉ cụm máy chủ sau --db không được có tên và mật khẩu, vì ai xem được danh sách chương trình đều thấy: ghi vào etcd.toml hoặc ETCDCTL_USER.",
			"The address after --db must have no name and password, since whoever lists the programs sees them: write them into etcd.toml or ETCDCTL_USER.",
		})
	}
	servers := strings.Split(strings.TrimSuffix(hosts, "/"), ",")
	for i, server := range servers {
		if u, err := url.Parse("//" + server); err != nil || u.Hostname() == "" || u.Path != "" || u.RawQuery != "" {
			return nil, wrong(lang.Text{
				"Địa chỉ cụm máy chủ sau --db không đúng: viết như etcd://may1:2379,may2:2379,may3:2379.",
				"The address after --db is not one of a cluster: write it as etcd://host1:2379,host2:2379,host3:2379.",
			})
		} else if u.Port() == "" {
			servers[i] = net.JoinHostPort(u.Hostname(), "2379")
		}
	}
	return servers, nil
}

// Config is how this machine proves itself to a cluster: what etcdctl takes as its variables ETCDCTL_CACERT and so on, or the same
// names in etcd.toml beside the user's own database.
type Config struct {
	User     string `toml:"user"` // or user:password, as etcdctl has it
	Password string `toml:"password"`
	CACert   string `toml:"cacert"`
	Cert     string `toml:"cert"`
	Key      string `toml:"key"`
	TLS      bool   `toml:"tls"` // with the authorities that the system knows
}

// ConfigPath is the file of the Config.
func ConfigPath() (string, error) {
	database, err := place.DefaultPath()
	return filepath.Join(filepath.Dir(database), "etcd.toml"), err
}

func readConfig() (*Config, error) {
	path, err := ConfigPath()
	if err != nil {
		return nil, err
	}
	c := &Config{}
	f, err := regular.Open(path)
	if err == nil {
		const longest = 1 << 16 // bytes
		err = errors.Join(toml.NewDecoder(io.LimitReader(f, longest)).DisallowUnknownFields().Decode(c), f.Close())
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		unread := lang.Errorf(fault.ErrAddress, lang.Text{
			"Không đọc được %s, dòng %d: tệp có các dòng user, password, cacert, cert, key, tls, như user = \"thuky\".",
			"%s cannot be read, line %d: it has lines for user, password, cacert, cert, key and tls, such as user = \"thuky\".",
		}, fault.OneLine(path), lineOf(err))
		unread.Cause = err
		return nil, unread
	}
	c.take(os.Getenv)
	return c, nil
}

// lineOf is the line of a file that an error is about.
func lineOf(err error) int {
	line := 1
	if wrong := new(toml.DecodeError); errors.As(err, &wrong) {
		line, _ = wrong.Position()
	} else if unknown := new(toml.StrictMissingError); errors.As(err, &unknown) && len(unknown.Errors) > 0 {
		line, _ = unknown.Errors[0].Position()
	}
	return line
}

// take has etcdctl's own variables go before the file.
func (c *Config) take(env func(string) string) {
	for _, user := range []string{c.User, env("ETCDCTL_USER")} {
		if name, password, both := strings.Cut(user, ":"); both {
			c.User, c.Password = name, password
		} else {
			c.User = cmp.Or(user, c.User)
		}
	}
	for field, name := range map[*string]string{&c.Password: "PASSWORD", &c.CACert: "CACERT", &c.Cert: "CERT", &c.Key: "KEY"} {
		*field = cmp.Or(env("ETCDCTL_"+name), *field)
	}
	c.TLS = c.TLS || c.CACert != "" || c.Cert != "" || env("ETCDCTL_INSECURE_TRANSPORT") == "false"
}

// tls is nil where the line is not secured.
func (c *Config) tls() (*tls.Config, error) {
	if !c.TLS {
		return nil, nil
	}
	files := transport.TLSInfo{TrustedCAFile: c.CACert, CertFile: c.Cert, KeyFile: c.Key}
	secure, err := files.ClientConfig()
	if err != nil {
		unread := lang.Errorf(fault.ErrAddress, lang.Text{
			"Không dùng được chứng thư để nối tới cụm máy chủ: kiểm tra cacert, cert và key trong etcd.toml hoặc ETCDCTL_CACERT, ETCDCTL_CERT, ETCDCTL_KEY.",
			"The certificates for the cluster cannot be used: check cacert, cert and key in etcd.toml, or ETCDCTL_CACERT, ETCDCTL_CERT and ETCDCTL_KEY.",
		})
		unread.Cause = err
		return nil, unread
	}
	return secure, nil
}
