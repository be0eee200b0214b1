package store

import (
	"bytes"
	"encoding/binary"
	"errors"
	"hash/fnv"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"thuky/data/archive"
	"thuky/data/fault"
	"thuky/data/fixture"
	"thuky/data/pages"
	"thuky/meeting"
	"thuky/meeting/seeded"
)

// A sampleDatabase is a medium-sized database for tests to corrupt.
type sampleDatabase struct {
	path   string // where tests write the corrupted copy
	bytes  []byte // the intact file
	events map[string][]meeting.Event
}

func newSampleDatabase(t testing.TB) sampleDatabase {
	s := newStore(t)
	r := sampleDatabase{path: filepath.Join(t.TempDir(), "rotten.db"), events: map[string][]meeting.Event{
		"m":     makeChain(meeting.Event{}, 150, "m"),
		"small": makeChain(meeting.Event{}, 2, "s"),
		"other": makeChain(meeting.Event{}, 40, "o"),
	}}
	for _, id := range []string{"m", "small", "other"} {
		must(t, s.Import(id, r.events[id][:1]))
		appendAll(t, s, id, r.events[id][1:])
	}
	must(t, s.SaveDraft("m", "paper", []byte("draft")))
	must(t, s.SaveSetting("lang", []byte("vi")))
	last := makeChain(r.events["m"][149], 1, "m")
	must(t, s.Append("m", last[0]))
	r.events["m"] = append(r.events["m"], last...)
	must(t, s.Close())
	// Drop the unused space at the end, where corruption would have no effect.
	r.bytes = readFile(t, s.Path())
	head, _, err := pages.FindHead(bytesAt(r.bytes), int64(len(r.bytes)))
	must(t, err)
	r.bytes = r.bytes[:head.Pages*head.PageSize]
	return r
}

// detectsDamage opens the file at r.path, reads all of it, and reports whether
// the store noticed damage. It fails the test if anything read without an error
// differs from what was written.
func (r sampleDatabase) detectsDamage(t testing.TB) (found bool) {
	t.Helper()
	s, err := Open(r.path)
	if err != nil {
		expected := errors.Is(err, fault.ErrDamaged) || errors.Is(err, fault.ErrNotDatabase) ||
			errors.Is(err, fault.ErrNewerSchema)
		if !expected {
			t.Fatalf("unexpected error: %v", err)
		}
		return true
	}
	defer func() { must(t, s.Close()) }()
	found = len(s.Warnings()) > 0
	ids, err := s.IDs()
	must(t, err)
	if len(ids) != len(r.events) {
		t.Fatalf("meetings %q", ids)
	}
	for id, events := range r.events {
		got, err := s.Events(id)
		if errors.Is(err, fault.ErrDamaged) {
			found = true
			continue
		}
		must(t, err)
		if !sameEvents(got, events) {
			t.Fatalf("meeting %q changed silently: %d events", id, len(got))
		}
	}
	draft, draftErr := s.Draft("m", "paper")
	setting, settingErr := s.Setting("lang")
	intact := draftErr == nil && settingErr == nil && string(draft) == "draft" && string(setting) == "vi"
	if !found && !intact {
		t.Fatalf("the draft or setting changed silently: %q %v, %q %v", draft, draftErr, setting, settingErr)
	}
	return found
}

func TestOpen_DetectsBitRotWithoutPanic(t *testing.T) {
	t.Parallel()
	r := newSampleDatabase(t)
	const seed = 20201218
	random := rand.New(rand.NewPCG(seed, 3))
	page := os.Getpagesize()
	rot := map[string]func(b []byte){
		"one bit":  func(b []byte) { b[random.IntN(len(b))] ^= 1 << random.IntN(8) },
		"one byte": func(b []byte) { b[random.IntN(len(b))] = byte(random.Uint32()) },
		"a page's head": func(b []byte) {
			b[random.IntN(len(b)/page)*page+random.IntN(64)] ^= byte(1 + random.IntN(255))
		},
		"a sector of zeros": func(b []byte) { clear(b[random.IntN(len(b)/512)*512:][:512]) },
		"a page elsewhere": func(b []byte) {
			copy(b[random.IntN(len(b)/page)*page:][:page], b[random.IntN(len(b)/page)*page:][:page])
		},
		"many bytes": func(b []byte) {
			for range 20 {
				b[random.IntN(len(b))] = byte(random.Uint32())
			}
		},
	}
	for _, name := range slices.Sorted(maps.Keys(rot)) {
		noticed, harmless := 0, 0
		for range seeded.SampleSize(iterations(20, 3000)) {
			b := slices.Clone(r.bytes)
			rot[name](b)
			writeFile(t, r.path, b)
			if r.detectsDamage(t) {
				noticed++
			} else {
				harmless++ // only unused space was hit
			}
		}
		t.Logf("%-18s %4d noticed, %4d without effect", name, noticed, harmless)
	}
}

func TestOpen_RecoversFromLostMetaPage(t *testing.T) {
	t.Parallel()
	r := newSampleDatabase(t)
	page := os.Getpagesize()
	txID := func(at int) uint64 {
		h, _, valid := pages.ReadHead(bytesAt(r.bytes), int64(at*page))
		if !valid {
			t.Fatal("invalid meta page")
		}
		return h.Tx
	}
	newest := 0
	if txID(1) > txID(0) {
		newest = 1
	}
	for _, lost := range []int{newest, 1 - newest} {
		for i, spoil := range []func(b []byte){
			func(b []byte) { clear(b) },
			func(b []byte) { b[40] ^= 4 },
			func(b []byte) { copy(b, r.bytes[(1-lost)*page:][:page]) },
			func(b []byte) {
				copy(b, "not a page at all, and not even something that looks like one, as far as one can see")
			},
		} {
			b := slices.Clone(r.bytes)
			spoil(b[lost*page : (lost+1)*page])
			writeFile(t, r.path, b)
			s, err := OpenReadOnly(r.path) // a reader repairs nothing
			must(t, err)
			must(t, s.Close())
			s, err = Open(r.path)
			must(t, err)
			checkRecord(t, s, "m", r.events["m"])
			warned := slices.ContainsFunc(s.Warnings(), func(w error) bool { return errors.Is(w, fault.ErrMetaLost) })
			restored := slices.ContainsFunc(s.Warnings(), func(w error) bool {
				return errors.Is(w, fault.ErrEventRestored)
			})
			if !warned || restored != (lost == newest) {
				t.Errorf("meta page %d, corruption %d: warnings %v", lost, i, s.Warnings())
			}
			must(t, s.Close())
			s, err = Open(r.path)
			must(t, err)
			if len(s.Warnings()) > 0 {
				t.Errorf("warnings remain after the repair: %v", s.Warnings())
			}
			must(t, s.Close())
		}
	}
}

func TestDraft_DamageLeavesRecordUsable(t *testing.T) {
	fixture.OutsideSample(t)
	r := newSampleDatabase(t)
	name, key := []byte(draftPrefix+"m"), []byte("paper")
	kept := append(slices.Clone(key), addChecksum(name, key, []byte("draft"))...)
	if !bytes.Contains(r.bytes, kept) {
		t.Fatal("no draft in the file")
	}
	writeFile(t, r.path, bytes.ReplaceAll(r.bytes, kept, append(kept[:len(kept)-1:len(kept)-1], 'T')))
	s := openAt(t, r.path)
	_, err := s.Draft("m", "paper")
	checkError(t, err, fault.ErrDraftLost)
	if len(s.Warnings()) == 0 {
		t.Error("no warning")
	}
	checkRecord(t, s, "m", r.events["m"])
	must(t, s.SaveDraft("m", "paper", []byte("anew")))
	if v, err := s.Draft("m", "paper"); err != nil || string(v) != "anew" {
		t.Errorf("%q, %v", v, err)
	}
}

func TestSalvage_RecoversReadableEvents(t *testing.T) {
	t.Parallel()
	r := newSampleDatabase(t)
	page := os.Getpagesize()
	random := rand.New(rand.NewPCG(20201218, 4))
	// Without both meta pages bbolt cannot open the file, but no event is lost.
	b := slices.Clone(r.bytes)
	clear(b[:2*page])
	writeFile(t, r.path, b)
	_, err := Open(r.path)
	if err == nil {
		t.Fatal("Open succeeded without meta pages")
	}
	found, err := Salvage(r.path)
	must(t, err)
	if len(found) != 3 {
		t.Fatalf("%d meetings", len(found))
	}
	for i, id := range []string{"m", "small", "other"} {
		if found[i].ID != id || found[i].Gaps != nil || !sameEvents(found[i].Events, r.events[id]) {
			t.Errorf("%q: %d events of %d, gaps %v", found[i].ID, len(found[i].Events), len(r.events[id]),
				found[i].Gaps)
		}
	}
	if !slices.Equal(b, readFile(t, r.path)) {
		t.Error("salvaging changed the file")
	}
	// After random damage, every salvaged event is genuine, and a record with
	// missing events reports gaps.
	for range seeded.SampleSize(iterations(20, 1000)) {
		b := slices.Clone(r.bytes)
		for range 1 + random.IntN(30) {
			b[random.IntN(len(b))] = byte(random.Uint32())
		}
		writeFile(t, r.path, b)
		found, err := Salvage(r.path)
		must(t, err)
		for _, f := range found {
			if events, ok := r.events[f.ID]; ok {
				accurate := f.Gaps != nil || len(f.Events) == len(events)
				for _, e := range f.Events {
					accurate = accurate && e.Seq <= uint64(len(events)) && e.Hash == events[e.Seq-1].Hash
				}
				if !accurate {
					t.Fatalf("%q: %d events that are not those written, gaps %v", f.ID, len(f.Events), f.Gaps)
				}
			}
			var b bytes.Buffer
			must(t, f.Write(&b))
			if again, err := archive.Read(&b); err != nil || !sameEvents(again.Events, f.Events) {
				t.Fatalf("%q: %v", f.ID, err)
			}
		}
	}
}

// FuzzExamine checks that bbolt can open, read and write any file that examine
// accepts. The input is a list of 3-byte offsets, each followed by a new byte.
// The meta page checksums are then corrected, as in a maliciously crafted file.
func FuzzExamine(f *testing.F) {
	s, err := Open(filepath.Join(f.TempDir(), "seed.db"))
	must(f, err)
	must(f, s.Import("m", makeChain(meeting.Event{}, 30, "")))
	must(f, s.SaveDraft("m", "paper", []byte("draft")))
	var seed bytes.Buffer
	must(f, s.Backup(&seed))
	must(f, s.Close())
	page := os.Getpagesize()
	f.Add([]byte{})
	f.Add([]byte{0, 0, 16 + 24, 3})                 // another root
	f.Add([]byte{0, 0, 16 + 41, 9})                 // more pages
	f.Add([]byte{0, byte(3 * page >> 8), 10, 0xff}) // more elements
	f.Fuzz(func(t *testing.T, rot []byte) {
		b := bytes.Clone(seed.Bytes())
		for ; len(rot) >= 4; rot = rot[4:] {
			b[(int(rot[0])<<16|int(rot[1])<<8|int(rot[2]))%len(b)] = rot[3]
		}
		for _, head := range [][]byte{b[:pages.HeadSize], b[page:][:pages.HeadSize]} {
			sum, end := fnv.New64a(), pages.HeadSize-8
			_, err := sum.Write(head[pages.HeaderSize:end])
			must(t, err)
			binary.NativeEndian.PutUint64(head[end:], sum.Sum64())
		}
		path := filepath.Join(t.TempDir(), "fuzz.db")
		writeFile(t, path, b)
		if _, err := Salvage(path); err != nil {
			t.Fatal(err)
		}
		s, err := Open(path)
		if err != nil {
			return
		}
		defer func() { must(t, s.Close()) }()
		ids, err := s.IDs()
		must(t, err)
		for _, id := range ids {
			if _, err := s.Events(id); err != nil && !errors.Is(err, fault.ErrDamaged) {
				t.Error(err)
			}
		}
		must(t, s.SaveSetting("lang", []byte("vi")))
		must(t, s.Import("n", makeChain(meeting.Event{}, 30, "n")))
		must(t, s.Reopen())
	})
}
