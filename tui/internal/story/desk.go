package story

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"maps"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"thuky/meeting"
	"thuky/meeting/phrase"
	"thuky/meeting/roster"
)

// Desk is a Backend in memory that outlives the program, as a database does. It can fail in every way a disk can.
type Desk struct {
	Order    []string
	Records  map[string][]meeting.Event
	Drafts   map[string][]byte
	Settings map[string][]byte
	Exported []*meeting.Meeting
	Wanted   []string // papers, then formats
	Shown    []string // folders
	ids      int
	Backups  []string

	BackupErr error
	ExportErr error

	OwnWords   phrase.Set // of their file; nil: there is none yet
	WordsErr   error
	MorePapers []string // that there are besides

	Handed map[string][]meeting.Event // to the next secretary
	Apart  *meeting.ApartError        // what is handed over went on apart from what is here; nil: it did not

	templatesErr error
	Rosters      map[string]roster.Roster // by path and encoding

	appends, keeps, reads Fault
}

// NewDesk is one with nothing on it, at a computer with some lists of units.
func NewDesk() *Desk {
	return &Desk{
		Records:  map[string][]meeting.Event{},
		Drafts:   map[string][]byte{},
		Settings: map[string][]byte{"one-screen": []byte("off")},
		Handed:   map[string][]meeting.Event{},
		Rosters:  someFiles(),
	}
}

func (d *Desk) IDs() ([]string, error) {
	return slices.Clone(d.Order), nil
}

func (d *Desk) Summaries() ([]meeting.Summary, error) {
	ids, err := d.IDs()
	return meeting.Summaries(ids, d.Events), err
}

func (d *Desk) Events(id string) ([]meeting.Event, error) {
	return slices.Clone(d.Records[id]), d.reads.Err
}

func (d *Desk) Append(id string, e meeting.Event, drafts ...string) error {
	lands, err := d.appends.next()
	if !lands {
		return err
	}
	if _, ok := d.Records[id]; !ok {
		d.Order = append(d.Order, id)
	}
	d.Records[id] = append(d.Records[id], e)
	for _, key := range drafts {
		delete(d.Drafts, id+"/"+key)
	}
	return err
}

func (d *Desk) Import(id string, events []meeting.Event) error {
	lands, err := d.appends.next()
	if !lands {
		return err
	}
	if _, ok := d.Records[id]; !ok {
		d.Order = append(d.Order, id)
	}
	d.Records[id] = slices.Clone(events)
	return err
}

func (d *Desk) SaveDraft(id, key string, value []byte) error {
	lands, err := d.keeps.next()
	if !lands {
		return err
	}
	if value == nil {
		delete(d.Drafts, id+"/"+key)
	} else {
		d.Drafts[id+"/"+key] = slices.Clone(value)
	}
	return err
}

func (d *Desk) Draft(id, key string) ([]byte, error) {
	return d.Drafts[id+"/"+key], nil
}

func (d *Desk) Setting(key string) ([]byte, error) {
	return d.Settings[key], nil
}

func (d *Desk) SaveSetting(key string, value []byte) error {
	d.Settings[key] = slices.Clone(value)
	return nil
}

func (d *Desk) Papers() (papers, formats []string) {
	return append([]string{"minutes", "ballot"}, d.MorePapers...), []string{"docx", "pdf", "md"}
}

func (d *Desk) Export(m *meeting.Meeting, papers, formats []string, progress func(done, all int)) ([]string, error) {
	d.Exported, d.Wanted = append(d.Exported, m), append(papers, formats...)
	progress(1, 2)
	return []string{"giấy/bien-ban.docx", "giấy/bien-ban.pdf"}, d.ExportErr
}

func (d *Desk) Phrases() (own phrase.Set, path string, made bool, err error) {
	return d.OwnWords, "nhà/phrases.toml", d.OwnWords == nil, d.WordsErr
}

func (d *Desk) Agendas() ([]meeting.Template, error) { return meeting.Templates(), d.templatesErr }

func (d *Desk) Rules() ([]meeting.Profile, error) { return meeting.Profiles(), nil }

func (d *Desk) Open(path string) error {
	d.Shown = append(d.Shown, path)
	return nil
}

func (d *Desk) Backup(reason string) error {
	d.Backups = append(d.Backups, reason)
	return d.BackupErr
}

func (d *Desk) ChooseSecondPlace(path string) error {
	if path != "" {
		if err := d.Backup("place"); err != nil {
			return err
		}
	}
	return d.SaveSetting("backup-folder", []byte(path))
}

// Delete is that of the database: no deletion without a backup.
func (d *Desk) Delete(id string) (string, error) {
	if err := d.Backup("deleting"); err != nil {
		return "", err
	}
	d.Order = slices.DeleteFunc(d.Order, func(other string) bool { return other == id })
	delete(d.Records, id)
	return "nhà/backups/thuky-000007-deleting.db", nil
}

func (d *Desk) NewID() meeting.ID {
	d.ids++
	return meeting.ID("n" + strconv.Itoa(d.ids))
}

func (d *Desk) Path() string { return "thuky.db" }

func (d *Desk) HandOver(id string, _ func(done, all int)) (string, error) {
	d.Handed[id] = slices.Clone(d.Records[id])
	return "giấy/" + id + ".thuky", nil
}

func (d *Desk) TakeOver(path string) (string, error) {
	id := strings.TrimSuffix(filepath.Base(path), ".thuky")
	if d.Apart != nil {
		return id, d.Apart
	}
	return id, d.Import(id, d.Handed[id])
}

func (d *Desk) KeepSigned(_ *meeting.Meeting, path string) (meeting.SignedCopyKept, error) {
	return meeting.SignedCopyKept{File: filepath.Base(path), Sum: strings.Repeat("0f", 32)}, nil
}

func (d *Desk) SignedFiles() []string { return []string{"tải về/quét.pdf"} }

func (d *Desk) HandoverFiles() []string {
	var files []string
	for id := range d.Handed {
		files = append(files, "giấy/"+id+".thuky")
	}
	return files
}

// Count is how many events the meeting has on disk.
func (d *Desk) Count() int {
	return len(d.Records[ID])
}

// Fold is the meeting as it is on disk, whatever the screen shows.
func (d *Desk) Fold(tb testing.TB, id string) *meeting.Meeting {
	tb.Helper()
	m, err := meeting.Fold(d.Records[id])
	if err != nil {
		tb.Fatalf("the record of %s does not fold: %v", id, err)
	}
	return m
}

// Held puts what has happened so far on the desk, ten seconds apart, without a screen.
func (d *Desk) Held(tb testing.TB, id string, now *Watch, bodies ...meeting.Body) {
	tb.Helper()
	d.Drafts[id+"/introduced"] = []byte("0 1 2 3 4 5 6 7") // a story begins with a secretary who knows the screens
	m, key := d.Fold(tb, id), sha256.New()
	err := json.NewEncoder(key).Encode([]any{m.Head().Hash, now.Passed, bodies})
	for _, b := range bodies {
		key.Write([]byte(b.Kind()))
	}
	known, _ := decided.Load(string(key.Sum(nil)))
	events, _ := known.([]meeting.Event)
	for i, b := range bodies {
		if now.Wait(10); known == nil {
			e, refused := m.Decide(b, now.Now(), now.Now(), "secretary")
			events, err = append(events, e), cmp.Or(err, refused, m.Apply(e))
		}
		if err = cmp.Or(err, d.Append(id, events[i])); err != nil {
			tb.Fatalf("%s: %v", b.Kind(), err)
		}
	}
	decided.Store(string(key.Sum(nil)), events)
}

var decided sync.Map // the events that came of the same bodies before: thousands of stories begin in a hundred ways

// Shelve puts meetings on the desk, one after the other: each begins with its Created, and is kept under its year. Where
// there is one only, it is kept under meetingID.
func (d *Desk) Shelve(tb testing.TB, now *Watch, bodies ...meeting.Body) {
	tb.Helper()
	var begins []int
	for i, b := range bodies {
		if _, ok := b.(meeting.Created); ok {
			begins = append(begins, i)
		}
	}
	if len(begins) < 2 {
		d.Held(tb, ID, now, bodies...)
		return
	}
	for i, from := range begins {
		to := len(bodies)
		if i+1 < len(begins) {
			to = begins[i+1]
		}
		set := bodies[from].(meeting.Created) //nolint:forcetypeassert // just found
		d.Held(tb, strconv.Itoa(set.Info.Year)+"-thu", now, bodies[from:to]...)
	}
}

// Only reports whether the meeting of the fixture is the only one there is: it is opened at once then.
func (d *Desk) Only() bool {
	return len(d.Order) == 1 && d.Order[0] == ID
}

// Fault is how the next operations of a kind fail.
type Fault struct {
	Err   error
	Lands bool // what was to be written is there all the same
	After int  // so many writes go well before
}

// next is how the next operation ends, and whether what it writes is there.
func (f *Fault) next() (lands bool, err error) {
	if f.After > 0 {
		f.After--
		return true, nil
	}
	return f.Lands || f.Err == nil, f.Err
}

// ErrDisk is what a broken disk says.
var ErrDisk = errors.New("the disk does not answer")

// Fail sets how appends, drafts and what is read fail from now on; what is left out is well again.
func (d *Desk) Fail(faults ...Fault) {
	all := append(faults, Fault{}, Fault{}, Fault{})
	d.appends, d.keeps, d.reads = all[0], all[1], all[2]
}

func (d *Desk) Roster(path, encoding, sheet string) (roster.Roster, error) {
	if r, ok := d.Rosters[path+encoding+sheet]; ok {
		return r, nil
	}
	if _, readable := d.Rosters[path+"tcvn3"]; readable && encoding == "" {
		return roster.Roster{}, roster.ErrUndetected
	}
	return roster.Roster{}, ErrDisk
}

func (d *Desk) RosterFiles() []string {
	return slices.Sorted(maps.Keys(d.Rosters))
}

func (d *Desk) Encodings() []string { return []string{"auto", "utf-8", "tcvn3"} }
