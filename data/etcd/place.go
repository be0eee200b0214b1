package etcd

import (
	"thuky/data"
	"thuky/meeting/lang"
)

func init() {
	data.Places = append(data.Places, data.Place{
		Scheme: Scheme, Copy: localCopyPath, Meant: checkMissingScheme,
		Usage: lang.Text{"hoặc etcd://máy:2379,… để nhiều máy dùng chung", "or etcd://host:2379,… for a shared one"},
		Keep: func(address string) (data.Keeper, error) {
			d, err := OpenKeeper(address)
			if err != nil { // avoid returning a nil pointer in an interface
				return nil, err
			}
			return d, nil
		},
		Open: func(address string) (data.Shelf, error) {
			s, err := openCluster(address, "command") // commands save no drafts, so the name need not be unique
			if err != nil {
				return nil, err
			}
			return s, nil
		},
	})
}
