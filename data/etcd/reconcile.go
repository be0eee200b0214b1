package etcd

import (
	"errors"
	"strconv"

	"thuky/data/fault"
	"thuky/meeting"
	"thuky/meeting/lang"
)

// creationRevisionKey returns the key of the local setting that holds the etcd revision
// at which the meeting id was created. That revision distinguishes the meeting
// from a later one with the same ID.
func creationRevisionKey(id string) string { return "created/" + id }

// Events returns the record of a meeting, and brings the local copy up to date.
// If the copy has events that the cluster lacks, Events uploads them. That
// happens after the cluster is restored from a snapshot, or after working
// offline.
func (k *Keeper) Events(id string) ([]meeting.Event, error) {
	if k.Offline() {
		return k.local.Events(id)
	}

	k.reconcileMu.Lock()
	defer k.reconcileMu.Unlock()

	// Read the copy first. Append and Follow may extend it at any time, with
	// events that the cluster already has. If the cluster were read first, those
	// events would seem to be missing from it.
	local, _ := k.local.Store.Events(id) // an unreadable copy counts as empty
	head, err := k.readHead(id)
	if err != nil {
		return nil, err
	}
	remote, err := k.clusterStore.Events(id)
	if err != nil {
		return nil, err
	}

	created := strconv.FormatInt(head.created, 10)
	copyCreated, _ := k.local.Setting(creationRevisionKey(id))
	sameMeeting := string(copyCreated) == created || copyCreated == nil // nil: the copy got the meeting while offline
	switch n := min(len(local), len(remote)); {
	case n > 0 && local[n-1].Hash != remote[n-1].Hash, len(local) > len(remote) && !sameMeeting:
		if !k.replaceLocalRecord(id, remote, sameMeeting) {
			return remote, nil
		}
	case len(local) > len(remote):
		return local, k.restoreToCluster(id, local, len(local)-len(remote))
	}

	_ = k.local.Import(id, remote) // the next backup reports any problem
	if string(copyCreated) != created {
		_ = k.local.SaveSetting(creationRevisionKey(id), []byte(created))
	}
	return remote, nil
}

// restoreToCluster uploads a whole meeting record to the cluster, and queues a
// message that tells the user so. The parameter "lost" is the number of events
// that the cluster lacked.
func (k *Keeper) restoreToCluster(id string, events []meeting.Event, lost int) error {
	if err := k.clusterStore.Import(id, events); err != nil {
		return err
	}
	k.addNotice(lang.Errorf(fault.ErrPartial, lang.Text{
		"Cụm máy chủ bị thiếu %d bản ghi cuối của hội nghị %s. Phần mềm đã bổ sung đủ từ bản trên máy này.",
		"The cluster was missing the last %d event(s) of meeting %s. " +
			"The record has been restored from this computer's copy.",
	}, lost, id))
	return nil
}

// replaceLocalRecord overwrites this machine's copy of a meeting record with
// the cluster's different version, after making a backup. It reports whether it
// succeeded.
//
// If sameMeeting is true, the two versions have diverged, and it queues a
// warning for the user. Otherwise someone recreated the meeting on purpose.
func (k *Keeper) replaceLocalRecord(id string, events []meeting.Event, sameMeeting bool) (ok bool) {
	backupPath, err := k.local.BackupDiffering()
	if err != nil {
		return false // the next backup reports the problem
	}
	if sameMeeting {
		k.addNotice(lang.Errorf(fault.ErrConflict, lang.Text{
			"Hội nghị %s đã được ghi tiếp ở hai nơi. Phần mềm đang dùng bản trên cụm máy chủ. " +
				`Để đối chiếu với bản trên máy này, hãy chạy thuky --db "%s".`,
			"Meeting %s was continued in two places. The cluster's record is in use. " +
				`To compare it with this computer's copy, run thuky --db "%s".`,
		}, id, fault.OneLine(backupPath)))
	}
	return k.local.Put(id, events, true) == nil
}

// uploadLocalChanges reconciles every meeting that has more events in the local
// copy than on the cluster.
func (k *Keeper) uploadLocalChanges() error {
	ids, err := k.local.IDs()
	if err != nil {
		return err
	}
	for _, id := range ids {
		local, err := k.local.Head(id)
		if err != nil {
			return errors.Join(err, k.local.Backup("damaged"))
		}
		remote, err := k.readHead(id)
		if err == nil && remote.Seq < local.Seq {
			err = k.uploadMeeting(id, remote)
		}
		// A full or read-only cluster can still be viewed.
		if err != nil && !errors.Is(err, fault.ErrQuota) && !errors.Is(err, fault.ErrCredentials) {
			return err
		}
	}
	return nil
}

// uploadMeeting sends the cluster the events of one meeting that only the local
// copy has, unless the meeting was deleted from the cluster. It also overwrites
// this machine's drafts on the cluster with the local ones. An old draft there
// could show a ballot paper that has since been entered.
func (k *Keeper) uploadMeeting(id string, remote recordHead) error {
	if remote.Seq == 0 {
		created, err := k.local.Setting(creationRevisionKey(id))
		if err != nil || created != nil { // it was deleted from the cluster
			return err
		}
		events, err := k.local.Events(id) // it was created offline
		if err == nil {
			err = k.restoreToCluster(id, events, len(events))
		}
		if err != nil {
			return err
		}
	}
	if _, err := k.Events(id); err != nil {
		return err
	}
	remoteKeys, err := k.Drafts(id)
	localKeys, _ := k.local.Drafts(id) // unreadable drafts count as absent
	for _, key := range append(remoteKeys, localKeys...) {
		value, _ := k.local.Draft(id, key)
		err = errors.Join(err, k.clusterStore.SaveDraft(id, key, value))
	}
	return err
}
