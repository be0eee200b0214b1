package etcd

import (
	"errors"
	"strconv"

	"thuky/data/fault"
	"thuky/meeting"
	"thuky/meeting/lang"
)

// createdKey is the setting of the copy that says which meeting of that id it is a copy of: see head.created.
func createdKey(id string) string { return "created/" + id }

// Events reads a record, and brings this machine's copy up to date. Where the cluster has lost events that this machine has seen, as after it
// was put back to an older state, or where the meeting went on in the copy while nobody could reach the cluster, they are given back to it.
func (d *Desk) Events(id string) ([]meeting.Event, error) {
	if d.Alone() {
		return d.copy.Events(id)
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	at, err := d.head(id)
	if err != nil {
		return nil, err
	}
	there, err := d.Store.Events(id)
	if err != nil {
		return nil, err
	}
	here, _ := d.copy.Store.Events(id) // where it cannot be read it is made anew
	created := strconv.FormatInt(at.created, 10)
	known, _ := d.copy.Setting(createdKey(id))
	same := string(known) == created || known == nil // or it came into the copy while the cluster was away
	switch n := min(len(here), len(there)); {
	case n > 0 && here[n-1].Hash != there[n-1].Hash, len(here) > len(there) && !same:
		if !d.replace(id, there, same) {
			return there, nil
		}
	case len(here) > len(there):
		return here, d.restore(id, here, len(here)-len(there))
	}
	_ = d.copy.Import(id, there) // the next backup says why it cannot be written
	if string(known) != created {
		_ = d.copy.SaveSetting(createdKey(id), []byte(created))
	}
	return there, nil
}

// restore gives events back to the cluster.
func (d *Desk) restore(id string, events []meeting.Event, lost int) error {
	if err := d.Store.Import(id, events); err != nil {
		return err
	}
	d.notices = append(d.notices, lang.Errorf(fault.ErrPartial, lang.Text{
		"Cụm máy chủ thiếu %d bản ghi cuối của hội nghị %s mà máy này có; đã đưa lại đủ.",
		"The cluster lacked the last %d event(s) of the meeting %s; this machine had them, and has given them back.",
	}, lost, id))
	return nil
}

// replace makes the copy anew, where the cluster has another record: made again on purpose, or gone on with elsewhere. What stood here is
// backed up first, and where nobody meant that somebody is told.
func (d *Desk) replace(id string, events []meeting.Event, same bool) (done bool) {
	kept, err := d.copy.BackupDiffering()
	if err != nil {
		return false // the copy stays as it is, and the next backup says why
	}
	if same {
		d.notices = append(d.notices, lang.Errorf(fault.ErrConflict, lang.Text{
			"Hội nghị %s đã được ghi tiếp ở hai nơi. Đang dùng bản trên cụm máy chủ; thuky --db \"%s\" mở bản của máy này để xem những gì còn thiếu.",
			"The meeting %s was gone on with in two places. The cluster's record is used; thuky --db \"%s\" opens that of this machine, to see what is missing.",
		}, id, fault.OneLine(kept)))
	}
	return d.copy.Put(id, events, true) == nil
}

// giveBack looks after every record of which the copy has more than the cluster.
func (d *Desk) giveBack() error {
	ids, err := d.copy.IDs()
	if err != nil {
		return err
	}
	for _, id := range ids {
		here, err := d.copy.Head(id)
		if err != nil {
			return errors.Join(err, d.copy.Backup("damaged"))
		}
		there, err := d.head(id)
		if err == nil && there.Seq < here.Seq {
			err = d.giveBackOne(id, there)
		}
		if err != nil && !errors.Is(err, fault.ErrQuota) && !errors.Is(err, fault.ErrCredentials) { // then it can be looked at all the same
			return err
		}
	}
	return nil
}

// giveBackOne brings the cluster a record, and what is half done beside it: the paper that was in hand there has been entered since.
func (d *Desk) giveBackOne(id string, there head) error {
	if there.Seq == 0 {
		if known, err := d.copy.Setting(createdKey(id)); err != nil || known != nil { // it was deleted there
			return err
		}
		events, err := d.copy.Events(id) // it was made in the copy
		if err == nil {
			err = d.restore(id, events, len(events))
		}
		if err != nil {
			return err
		}
	}
	if _, err := d.Events(id); err != nil {
		return err
	}
	old, err := d.Drafts(id)
	kept, _ := d.copy.Drafts(id) // one that cannot be read is none
	for _, key := range append(old, kept...) {
		value, _ := d.copy.Draft(id, key)
		err = errors.Join(err, d.Store.SaveDraft(id, key, value))
	}
	return err
}
