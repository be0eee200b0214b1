package etcd

import (
	"thuky/data"
	"thuky/meeting/lang"
)

func init() {
	data.Places = append(data.Places, data.Place{
		Scheme: Scheme, Copy: CopyPath, Meant: meant,
		Usage: lang.Text{"nhiều máy cùng dùng: etcd://máy:2379,…", "for several machines: etcd://host:2379,…"},
		Keep: func(address string) (data.Keeper, error) {
			d, err := OpenDesk(address)
			if err != nil { // and no Keeper that is a nil Desk
				return nil, err
			}
			return d, nil
		},
		Open: func(address string) (data.Shelf, error) {
			s, err := Open(address, "command") // a machine for which no drafts are kept
			if err != nil {
				return nil, err
			}
			return s, nil
		},
	})
}
