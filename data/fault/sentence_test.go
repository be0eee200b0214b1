package fault

import (
	"errors"
	"io/fs"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
)

// Every kind of error has a sentence in both languages: one line that says where, ends as a sentence does, and is in
// that language.
func TestEveryErrorIsASentence(t *testing.T) {
	vietnamese := regexp.MustCompile(`[à-ỹđĐ]`)
	for _, kind := range kinds {
		for _, e := range []*Error{
			{Kind: kind, Path: "/x/thuky.db", Meeting: "m"},
			{Kind: kind, Path: "/x/thuky.db", Meeting: "m", Seq: 12, Cause: errors.New("why")},
			{Kind: kind, Path: "/x/m.jsonl", Meeting: "m", Seq: 12, Line: 13},
			{Kind: kind, Path: "/x/m.jsonl", Output: true},
			{Kind: kind, Path: "/x/m\n\x1b[1m.jsonl", Meeting: "m"},
		} {
			for l, said := range e.Sentence() {
				in := lang.Lang(l)
				if vietnamese.MatchString(said) == (in == lang.English) || !strings.HasSuffix(said, ".") || strings.ContainsAny(said, "\n\x1b%") {
					t.Errorf("%v in %s: %q", kind, in, said)
				}
				if !strings.Contains(said, "/x/") && !errors.Is(kind, ErrNoPlace) && !errors.Is(kind, ErrNotFingerprint) {
					t.Errorf("%v in %s does not say where: %q", kind, in, said)
				}
				if rest := strings.ReplaceAll(strings.TrimSuffix(said, "."), e.Path, ""); strings.Contains(rest, ". ") {
					t.Errorf("%v in %s is more than one sentence: %q", kind, in, said)
				}
			}
		}
	}
	for _, err := range []error{ErrFull, ErrNotSaved, ErrReadOnly, ErrNoPermission, ErrInUse, ErrDamaged, ErrTooLarge} {
		if !errors.As(err, new(*kind)) {
			t.Errorf("%v has no sentence", err)
		}
	}
}

// What the system says becomes a kind, and that a sentence. A full disk cannot be had everywhere.
func TestWhatTheSystemSaysBecomesASentence(t *testing.T) {
	full := &fs.PathError{Op: "write", Path: "x", Err: fixture.DiskFull}
	denied := &fs.PathError{Op: "open", Path: "x", Err: fs.ErrPermission}
	for _, c := range []struct {
		err    error
		vi, en string
	}{
		{
			Saving("/x/t.db", full), "Đĩa đã đầy, chưa ghi được vào /x/t.db: giải phóng chỗ trống rồi làm lại",
			"The disk is full and nothing was written to /x/t.db: make room",
		},
		{
			Writing("/x/m.jsonl", full), "Đĩa đã đầy, chưa ghi được vào /x/m.jsonl",
			"The disk is full and nothing was written to /x/m.jsonl",
		},
		{Opening("/x/t.db", full), "Đĩa đã đầy", "The disk is full"},
		{
			Writing("/x/m.jsonl", denied), "Không có quyền đọc hoặc ghi /x/m.jsonl",
			"No permission to read or write /x/m.jsonl",
		},
		{
			Reading("/x/m.jsonl", denied, ErrNotArchive), "Không có quyền đọc hoặc ghi /x/m.jsonl",
			"No permission to read or write /x/m.jsonl",
		},
		{Opening("/x/t.db", denied), "Không có quyền", "No permission"},
		{
			Reading("/x/m.jsonl", fs.ErrNotExist, ErrNotArchive), "Không có tệp /x/m.jsonl",
			"There is no file /x/m.jsonl",
		},
		{
			Opening("/x/y/t.db", fixture.FileOnTheWay), "Không có thư mục " + filepath.Dir("/x/y/t.db"),
			"There is no folder",
		},
		{
			Writing("/x/m.jsonl", errors.New("the stick was pulled out")), "Chưa ghi được vào /x/m.jsonl: kiểm tra đĩa",
			"Nothing was written to /x/m.jsonl",
		},
	} {
		said, _ := lang.Sentence(c.err)
		if !strings.HasPrefix(said[lang.Vietnamese], c.vi) || !strings.HasPrefix(said[lang.English], c.en) {
			t.Errorf("%v: %q", c.err, said)
		}
	}
}

// What cannot be written for the user has nothing to do with the database, so the advice is not about that.
func TestForAFileThatCannotBeWrittenAnotherPlaceIsAdvised(t *testing.T) {
	for _, cause := range []error{
		fixture.DiskFull, fixture.WriteProtected, fs.ErrPermission, fs.ErrNotExist, syscall.ENAMETOOLONG,
		errors.New("the stick was pulled out"),
	} {
		err := Writing("/x/m.jsonl", &fs.PathError{Op: "open", Path: "/x/m.jsonl", Err: cause})
		fixture.Advised(t, err, "/x/m.jsonl")
	}
	database, _ := lang.Sentence(Saving("/x/t.db",
		&fs.PathError{Op: "open", Path: "/x/t.db", Err: fixture.WriteProtected}))
	if !strings.Contains(database[lang.Vietnamese], "--db") || !strings.Contains(database[lang.English], "--db") {
		t.Errorf("of a database: %v", database)
	}
}

// A record that does not hold is said with its place, and with the kind of fault.
func TestWhyARecordDoesNotHold(t *testing.T) {
	for cause, vi := range map[error]string{
		meeting.ErrVerdict:      "kết quả công bố không đúng với số phiếu",
		meeting.ErrChain:        "các bản ghi không nối tiếp nhau",
		meeting.ErrUnknownKind:  "do phiên bản mới hơn ghi",
		errors.New("a refusal"): "việc ghi ở đó không thể có",
	} {
		e := &VerifyError{Path: "m.jsonl", Line: 8, ID: "m", Seq: 7, Err: cause}
		if said := e.Sentence()[lang.Vietnamese]; !strings.HasPrefix(said, "Hồ sơ m trong m.jsonl không còn đúng từ bản ghi số 7, dòng 8 ("+vi+"): ") {
			t.Errorf("%v: %q", cause, said)
		}
		if said := e.Sentence()[lang.English]; !strings.HasPrefix(said, "The record of m in m.jsonl does not hold from event 7, line 8 on (") {
			t.Errorf("%v: %q", cause, said)
		}
		if !Misused(e) || !DoesNotHold(e) || Misused(&VerifyError{ID: "m", Seq: 7, Err: cause}) {
			t.Errorf("%v: a damaged archive is what was given, a damaged database is not", cause)
		}
	}
}
