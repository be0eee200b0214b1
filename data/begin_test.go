package data

import (
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/data/backup"
	"thuky/data/demo"
	"thuky/data/fault"
	"thuky/data/fixture"
	"thuky/data/table"
	"thuky/meeting"
	"thuky/meeting/lang"
	units "thuky/meeting/roster"
)

// parseRoster returns the member list in csv.
func parseRoster(t *testing.T, csv string) *units.Roster {
	t.Helper()
	path := filepath.Join(t.TempDir(), "đơn vị.csv")
	must(t, os.WriteFile(path, []byte(csv), 0o600))
	r, err := Backend{}.Roster("'"+path+"'", "", "") // as a terminal pastes it
	must(t, err)
	return &r
}

func TestRoster_LeavesOutPrivateNotesInCells(t *testing.T) {
	r := parseRoster(t, "Đơn vị,Ghi chú\nVụ Gió // hay đến muộn,\nVụ Mưa,// gọi lại\n")
	if len(r.Rows) != 2 || r.Rows[0].Unit != "Vụ Gió" || r.Rows[1].Note != "" {
		t.Errorf("the rows are %+v", r.Rows)
	}
}

// Importing a list again updates the meeting that it created. A list of other
// members creates another meeting. A meeting that has begun is not changed.
func TestBegin_MatchesListToPlannedMeeting(t *testing.T) {
	d, now := Backend{Keeper: backup.NewKeeper(newStore(t))}, time.Date(2026, 11, 1, 9, 0, 0, 0, time.UTC)
	begin := func(csv string) Beginning {
		t.Helper()
		b, err := d.Begin("", "", parseRoster(t, csv), now)
		must(t, err)
		must(t, d.Record(b, now))
		return b
	}
	first := begin("Đơn vị,Điện thoại\nVăn phòng Bộ,024 1080\nThanh tra Bộ,\n")
	again := begin("Đơn vị,Điện thoại\nVăn phòng Bộ,024 1080\nThanh tra Bộ,\n")
	more := begin("Đơn vị,Điện thoại\nVĂN PHÒNG BỘ,024 1081\nVụ Tổ chức cán bộ,\n")
	other := begin("Đơn vị,Điện thoại\nSở Tư pháp,\nSở Nội vụ,\n")
	sameMeeting := again.Known && again.ID == first.ID && more.ID == first.ID
	if first.Known || !sameMeeting || len(again.Bodies) != 0 || other.ID == first.ID {
		t.Fatalf("%v, %v, %v, %v", first.ID, again.ID, more.ID, other.ID)
	}
	m, err := Fold(d.Source(), first.ID)
	must(t, err)
	if len(m.Units) != 3 || m.Units[0].Phone != "024 1081" || m.Info.Year != 2026 || len(m.Items) == 0 {
		t.Errorf("%+v", m.Units)
	}
	if !m.HasListedTotal() {
		t.Error("a list from a file gives no total")
	}
	e, err := m.Decide(meeting.ItemBegun{Item: m.Items[0].ID}, now, now, meeting.SecretarySeat)
	must(t, errors.Join(err, d.Append(first.ID, e)))
	if late := begin("Đơn vị,Điện thoại\nVăn phòng Bộ,024 1080\nThanh tra Bộ,\n"); late.Known {
		t.Error("the list was imported into a meeting that has begun")
	}
	none, err := d.Begin("", "", parseRoster(t, "Đơn vị,Chức vụ\nVăn phòng Bộ,#REF!\n"), now)
	must(t, err)
	if !errors.Is(none.Refused(), units.ErrInput) {
		t.Errorf("%v", none.Refused())
	}
	unnamed, err := d.Begin("", "", parseRoster(t, "Nhóm,Họ và tên\nNội,Lê Một\nNgoại,Lê Hai\n"), now)
	must(t, err)
	if !errors.Is(unnamed.Refused(), units.ErrNoHeader) {
		t.Errorf("an unknown column before the representatives: %v", unnamed.Refused())
	}
}

// In English, a list creates an English meeting in the caller's time zone.
func TestBegin_UsesUsersLanguage(t *testing.T) {
	d := Backend{Keeper: backup.NewKeeper(newStore(t)), Lang: lang.English}
	now := time.Date(2026, 3, 3, 9, 0, 0, 0, time.FixedZone("", -5*3600))
	b, err := d.Begin("", "", parseRoster(t, "Name,Office\nAnn Smith,Chair\nBen Jones,Treasurer\n"), now)
	must(t, err)
	must(t, d.Record(b, now))
	m, err := Fold(d.Source(), b.ID)
	must(t, err)
	startHour := m.Info.Start.In(m.Info.Locale.Zone()).Hour()
	hasMembers := len(m.Units) == 2 && m.Units[0].Name == "Ann Smith"
	if m.Info.Locale.Language != meeting.America || startHour != 14 || !hasMembers {
		t.Errorf("%+v, %+v", m.Info, m.Units)
	}
}

// If several planned meetings have the same members, the user must choose one.
func TestBegin_RejectsAmbiguousList(t *testing.T) {
	d, now := Backend{Keeper: backup.NewKeeper(newStore(t))}, time.Date(2026, 11, 1, 9, 0, 0, 0, time.UTC)
	list := parseRoster(t, "Đơn vị,Điện thoại\nVăn phòng Bộ,024 1080\nThanh tra Bộ,\n")
	var made []Beginning
	for range 2 {
		b, err := d.Begin("", AnotherMeeting, list, now)
		must(t, err)
		must(t, d.Record(b, now))
		made = append(made, b)
	}
	_, err := d.Begin("", "", list, now)
	messages, ok := lang.Sentence(err)
	if !ok || !errors.Is(err, units.ErrInput) {
		t.Fatalf("%v", err)
	}
	for _, s := range messages {
		namesBoth := strings.Contains(s, made[0].ID) && strings.Contains(s, made[1].ID)
		if !namesBoth || !strings.Contains(s, "--into "+AnotherMeeting) {
			t.Error(s)
		}
	}
	b, err := d.Begin("", made[1].ID, list, now)
	if err != nil || !b.Known || b.ID != made[1].ID {
		t.Errorf("%v, %v", b.ID, err)
	}
	m, err := Fold(d.Source(), b.ID)
	must(t, err)
	e, err := m.Decide(meeting.ItemBegun{Item: m.Items[0].ID}, now, now, meeting.SecretarySeat)
	must(t, errors.Join(err, d.Append(b.ID, e)))
	if _, err := d.Begin("", b.ID, list, now); !errors.Is(err, meeting.ErrUnitsFixed) {
		t.Errorf("%v", err)
	}
	if b, err := d.Begin("", "", list, now); err != nil || b.ID != made[0].ID {
		t.Errorf("%v, %v", b.ID, err)
	}
}

// Next year's meeting is created from the named one, together with a member
// list.
func TestBegin_CreatesFollowUpMeeting(t *testing.T) {
	d, now := Backend{Keeper: backup.NewKeeper(newStore(t))}, time.Date(2026, 11, 1, 9, 0, 0, 0, time.UTC)
	events, err := demo.Finished()
	must(t, err)
	must(t, d.Put(demo.ID, events, false))
	b, err := d.Begin("2020", "", parseRoster(t, "Đơn vị,Điện thoại\nVăn phòng Bộ,024 1080\nBáo Pháp luật,\n"), now)
	must(t, err)
	must(t, d.Record(b, now))
	m, err := Fold(d.Source(), b.ID)
	must(t, err)
	if len(m.Units) != 14 || m.Info.Year != 2021 || m.Info.Superior == "" || len(m.Elections) != 2 {
		t.Errorf("%+v", m.Info)
	}
	if _, err := d.Begin("2019", "", nil, now); !fault.Misused(err) {
		t.Errorf("%v", err)
	}
	if _, err := d.Begin(b.ID, "", nil, now); !errors.Is(err, meeting.ErrNotHeld) {
		t.Errorf("%v", err)
	}
}

// Member lists are found in the user's folders, newest first. A pasted path may
// be quoted, escaped or a file URL.
func TestRosterFiles_SearchesUserFolders(t *testing.T) {
	home := fixture.UseHome(t)
	t.Chdir(t.TempDir())
	must(t, os.MkdirAll(filepath.Join(home, "Downloads"), 0o700))
	old, fresh := filepath.Join(home, "Downloads", "danh sách cũ.CSV"), filepath.Join(home, "Downloads", "mới.xlsx")
	word := filepath.Join(home, "Downloads", "thư.docx")
	for _, path := range []string{
		old, fresh, word, filepath.Join(home, "Downloads", "~$mới.xlsx"), filepath.Join(home, "Downloads", "ảnh.png"),
	} {
		must(t, os.WriteFile(path, []byte("Đơn vị\nA\n"), 0o600))
	}
	must(t, os.Chtimes(old, time.Time{}, time.Now().Add(-time.Hour)))
	got := Backend{Keeper: backup.NewKeeper(newStore(t))}.RosterFiles()
	if !slices.Equal(got, []string{fresh, old, word}) {
		t.Errorf("%v", got)
	}
	pasted := []string{
		old, `"` + old + `" `, "file:///" + strings.TrimPrefix(filepath.ToSlash(old), "/"),
		filepath.Join("~", "Downloads", "danh sách cũ.CSV"),
	}
	if runtime.GOOS != "windows" { // on Windows a backslash is a separator
		pasted = append(pasted, strings.ReplaceAll(old, " ", `\ `))
	}
	for _, path := range pasted {
		if got := table.Pasted(path); got != old {
			t.Errorf("%s: %s", path, got)
		}
	}
}
