package store

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"testing"
	"time"

	"go.etcd.io/bbolt"

	"thuky/data/demo"
	"thuky/data/fault"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
)

// cachedStore is a database that is large enough to have a summary cache.
type cachedStore struct {
	*Store
	cacheFile string
	record    []meeting.Event // of the finished meetings "m0", "m1" and so on
}

// newCachedStore returns a database with a filled cache. Besides the finished
// meetings it holds "planned", which has only the first event of their record.
func newCachedStore(t *testing.T) cachedStore {
	t.Helper()
	dir := fixture.UseCacheDir(t)
	record, err := demo.Conference(lang.English).Finished()
	must(t, err)
	s := newStore(t)
	for i := range 6 {
		must(t, s.Import("m"+strconv.Itoa(i), record))
	}
	must(t, s.Import("planned", record[:1]))
	checkOverviews(t, s)
	return cachedStore{s, filepath.Join(dir, "summaries", s.Identity()+".json"), record}
}

// checkOverviews checks that Overviews agrees with a replay of every record.
func checkOverviews(t *testing.T, s *Store) []Overview {
	t.Helper()
	got, err := s.Overviews()
	must(t, err)
	ids, err := s.IDs()
	must(t, err)
	if want := replayedOverviews(s, ids); !reflect.DeepEqual(got, want) {
		t.Fatalf("got\n%+v\nwant\n%+v", got, want)
	}
	return got
}

// replayedOverviews returns the overviews of the meetings with the given IDs, without using the cache.
func replayedOverviews(s *Store, ids []string) (overviews []Overview) {
	for _, id := range ids {
		o := Overview{Summary: meeting.Summary{ID: id, Title: id, State: meeting.Unreadable}}
		events, err := s.Events(id)
		if m, foldErr := meeting.Fold(events); err == nil && foldErr == nil {
			o = NewOverview(id, m)
		}
		overviews = append(overviews, o)
	}
	return overviews
}

// checkCacheUsed checks that Overviews costs a fraction of a replay.
func checkCacheUsed(t *testing.T, s *Store) {
	t.Helper()
	ids, err := s.IDs()
	must(t, err)
	replayed := testing.AllocsPerRun(1, func() { replayedOverviews(s, ids) })
	cached := testing.AllocsPerRun(1, func() { _, _ = s.Overviews() })
	if cached > replayed/20 {
		t.Errorf("Overviews made %v allocations, and a replay %v", cached, replayed)
	}
}

func TestOverviews_UsesCache(t *testing.T) {
	s := newCachedStore(t)
	all := checkOverviews(t, s.Store)
	if len(all[6].MemberNames) == 0 || all[0].MemberNames != nil {
		t.Errorf("member names: planned %q, closed %q", all[6].MemberNames, all[0].MemberNames)
	}
	checkCacheUsed(t, s.Store)
}

// Append, Import and Delete do not update the cache, just as in older builds.
func TestOverviews_FollowsChangedRecords(t *testing.T) {
	s := newCachedStore(t)
	must(t, s.Append("planned", s.record[1]))
	checkOverviews(t, s.Store)
	must(t, s.Import("planned", s.record))
	checkOverviews(t, s.Store)
	other, err := demo.Club.Finished()
	must(t, err)
	must(t, s.Put("m1", other, true))
	checkOverviews(t, s.Store)
	must(t, s.Delete("m2"))
	checkOverviews(t, s.Store)
	if bytes.Contains(readFile(t, s.cacheFile), []byte(`"m2"`)) {
		t.Error("the cache still holds the deleted meeting")
	}
}

func TestOverviews_FollowsRestoredBackup(t *testing.T) {
	s := newCachedStore(t)
	backup := filepath.Join(t.TempDir(), "backup.db")
	must(t, BackupFile(s, backup))
	must(t, s.Import("planned", s.record))
	checkOverviews(t, s.Store)
	if got := checkOverviews(t, openAt(t, backup))[6].State; got != meeting.Planned {
		t.Errorf("the meeting in the backup is %s", got)
	}
}

func TestOverviews_FindsDamageBeforeHead(t *testing.T) {
	s := newCachedStore(t)
	must(t, s.CheckRecords())
	must(t, s.Close())
	corruptEvent(t, s.Path(), s.record[10])
	damaged := openAt(t, s.Path())
	if err := damaged.CheckRecords(); !errors.Is(err, fault.ErrDamaged) {
		t.Errorf("CheckRecords returned %v", err)
	}
	if all := checkOverviews(t, damaged); all[0].State != meeting.Unreadable || all[6].State != meeting.Planned {
		t.Errorf("the states are %s and %s", all[0].State, all[6].State)
	}
}

func TestOverviews_IgnoresEntriesOfAnotherBuild(t *testing.T) {
	s := newCachedStore(t)
	newer := meeting.Event{
		At: s.record[0].At, Occurred: s.record[0].At, Seat: meeting.SecretarySeat, Kind: "future/1", Body: []byte("{}"),
	}
	must(t, s.Append("planned", newer.Seal(s.record[0])))

	// A newer build understands the event and caches the meeting.
	thisBuild := buildID
	buildID = func() string { return "newer" }
	cache := s.loadCache()
	err := s.view(func(tx *bbolt.Tx) error {
		key, _, err := recordKey(tx, "planned")
		cache.put("planned", key, Overview{ID: "planned", State: meeting.Running})
		return err
	})
	buildID = thisBuild
	must(t, errors.Join(err, cache.save()))

	if got := checkOverviews(t, s.Store)[6].State; got != meeting.Unreadable {
		t.Errorf("the newer record is %s", got)
	}
}

func TestOverviews_RepairsDamagedCache(t *testing.T) {
	fixture.OutsideSample(t)
	s := newCachedStore(t)
	good := readFile(t, s.cacheFile)
	swapped := bytes.Replace(good, []byte(`"m0"`), []byte(`"x"`), 1)
	swapped = bytes.Replace(swapped, []byte(`"planned"`), []byte(`"m0"`), 1)
	damaged := [][]byte{nil, []byte("null"), []byte(`{"m0":""}`), []byte(`[1]`), good[:len(good)/2], swapped}
	for at := 0; at < len(good); at += len(good) / seeded.SampleSize(7) {
		flipped := slices.Clone(good)
		flipped[at] ^= 1
		damaged = append(damaged, flipped)
	}
	for _, content := range damaged {
		writeFile(t, s.cacheFile, content)
		checkOverviews(t, s.Store)
	}
	checkCacheUsed(t, s.Store)
}

func TestOverviews_WorksWithoutCacheFolder(t *testing.T) {
	s := newCachedStore(t)
	dir := filepath.Dir(s.cacheFile)
	must(t, os.RemoveAll(dir))
	writeFile(t, dir, nil)
	checkOverviews(t, s.Store)
}

func TestOverviews_CachesReadOnlyDatabase(t *testing.T) {
	s := newCachedStore(t)
	must(t, errors.Join(s.Close(), os.Remove(s.cacheFile)))
	before := readFile(t, s.Path())
	readOnly := fixture.At(OpenReadOnly)(t, s.Path())
	checkOverviews(t, readOnly)
	checkCacheUsed(t, readOnly)
	files, err := os.ReadDir(filepath.Dir(s.Path()))
	must(t, err)
	if len(files) != 1 || !bytes.Equal(readFile(t, s.Path()), before) {
		t.Errorf("the database or its folder changed: %v", files)
	}
}

func TestOverviews_SkipsCacheForSmallDatabase(t *testing.T) {
	dir := fixture.UseCacheDir(t)
	record, err := demo.Club.Finished()
	must(t, err)
	s := newStore(t)
	must(t, s.Import("m", record))
	checkOverviews(t, s)
	if _, err := os.Stat(dir); err == nil {
		t.Error("a cache was written")
	}
}

func TestSummaryCache_HidesNames(t *testing.T) {
	s := newCachedStore(t)
	title := checkOverviews(t, s.Store)[0].Title
	entries := s.loadCache().loaded
	if len(entries) == 0 {
		t.Fatal("the cache is empty")
	}
	for id, entry := range entries {
		if bytes.Contains(entry, []byte(title)) {
			t.Errorf("the entry of %s shows the title", id)
		}
	}
}

func TestSummaryCache_RemovesExpiredFiles(t *testing.T) {
	s := newCachedStore(t)
	expired := filepath.Join(filepath.Dir(s.cacheFile), "expired.json")
	writeFile(t, expired, nil)
	must(t, os.Chtimes(expired, time.Time{}, time.Now().Add(-2*cacheLifetime)))
	must(t, s.Delete("planned"))
	checkOverviews(t, s.Store)
	if _, err := os.Stat(expired); err == nil {
		t.Error("the expired file is still there")
	}
}

func TestSummaryCache_IsRewrittenOnlyAfterChange(t *testing.T) {
	one := map[string][]byte{"m": nil}
	for name, c := range map[string]struct {
		cache summaryCache
		want  bool
	}{
		"unchanged":         {summaryCache{loaded: one, current: one}, false},
		"a changed meeting": {summaryCache{loaded: one, current: one, changed: true}, true},
		"a deleted meeting": {summaryCache{loaded: one}, true},
	} {
		c.cache.path = filepath.Join(t.TempDir(), "cache.json")
		must(t, c.cache.save())
		if _, err := os.Stat(c.cache.path); (err == nil) != c.want {
			t.Errorf("%s: %v", name, err)
		}
	}
	t.Chdir(t.TempDir())
	must(t, (&summaryCache{changed: true}).save()) // the user has no cache folder
}
