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

// Every sentinel has a message in both languages. Each is a problem and a remedy
// on one line, in the right language, and names the location.
func TestSentence_CoversEverySentinel(t *testing.T) {
	vietnamese := regexp.MustCompile(`[à-ỹđĐ]`)
	for _, kind := range sentinels {
		for _, e := range []*Error{
			{Kind: kind, Path: "/x/thuky.db", Meeting: "m"},
			{Kind: kind, Path: "/x/thuky.db", Meeting: "m", Seq: 12, Cause: errors.New("why")},
			{Kind: kind, Path: "/x/m.jsonl", Meeting: "m", Seq: 12, Line: 13},
			{Kind: kind, Path: "/x/m.jsonl", Output: true},
			{Kind: kind, Path: "/x/m\n\x1b[1m.jsonl", Meeting: "m"},
		} {
			for l, message := range e.Sentence() {
				in := lang.Lang(l)
				wrongLanguage := vietnamese.MatchString(message) == (in == lang.English)
				if wrongLanguage || !strings.HasSuffix(message, ".") || strings.ContainsAny(message, "\n\x1b%") {
					t.Errorf("%v in %s: %q", kind, in, message)
				}
				needsPath := !errors.Is(kind, ErrNoPlace) && !errors.Is(kind, ErrNotFingerprint)
				if needsPath && !strings.Contains(message, "/x/") {
					t.Errorf("%v in %s does not name the path: %q", kind, in, message)
				}
				rest := strings.ReplaceAll(strings.TrimSuffix(message, "."), e.Path, "")
				if strings.Count(rest, ". ") != 1 {
					t.Errorf("%v in %s is not two sentences: %q", kind, in, message)
				}
			}
		}
	}
	for _, err := range []error{ErrFull, ErrNotSaved, ErrReadOnly, ErrNoPermission, ErrInUse, ErrDamaged, ErrTooLarge} {
		if !errors.As(err, new(*sentinel)) {
			t.Errorf("%v has no sentence", err)
		}
	}
}

// System errors get the right message. They are constructed here, because a
// test cannot fill a disk on every system.
func TestClassify_SystemErrorsGetMessages(t *testing.T) {
	full := &fs.PathError{Op: "write", Path: "x", Err: fixture.DiskFull}
	denied := &fs.PathError{Op: "open", Path: "x", Err: fs.ErrPermission}
	for _, c := range []struct {
		err    error
		vi, en string
	}{
		{
			Saving("/x/t.db", full), "Đĩa đã đầy, chưa ghi được vào /x/t.db; nội dung đã ghi",
			"The disk is full, so nothing was written to /x/t.db; earlier changes are safe. Free",
		},
		{
			Writing("/x/m.jsonl", full), "Đĩa đã đầy, chưa ghi được vào /x/m.jsonl",
			"The disk is full, so nothing was written to /x/m.jsonl",
		},
		{Opening("/x/t.db", full), "Đĩa đã đầy", "The disk is full"},
		{
			Writing("/x/m.jsonl", denied), "Không có quyền đọc hoặc ghi /x/m.jsonl",
			"You do not have permission to read or write /x/m.jsonl",
		},
		{
			Reading("/x/m.jsonl", denied, ErrNotArchive), "Không có quyền đọc hoặc ghi /x/m.jsonl",
			"You do not have permission to read or write /x/m.jsonl",
		},
		{Opening("/x/t.db", denied), "Không có quyền", "You do not have permission"},
		{
			Reading("/x/m.jsonl", fs.ErrNotExist, ErrNotArchive), "Không có tệp /x/m.jsonl",
			"The file /x/m.jsonl does not exist",
		},
		{
			Opening("/x/y/t.db", fixture.FileOnTheWay), "Không có thư mục " + filepath.Dir("/x/y/t.db"),
			"The folder " + filepath.Dir("/x/y/t.db") + " does not exist",
		},
		{
			Writing("/x/m.jsonl", errors.New("the stick was pulled out")),
			"Chưa ghi được vào /x/m.jsonl. Hãy kiểm tra đĩa",
			"Nothing was written to /x/m.jsonl",
		},
	} {
		message, _ := lang.Sentence(c.err)
		if !strings.HasPrefix(message[lang.Vietnamese], c.vi) || !strings.HasPrefix(message[lang.English], c.en) {
			t.Errorf("%v: %q", c.err, message)
		}
	}
}

// An error about an output file advises another location, and does not mention
// --db.
func TestWriting_AdvisesAnotherLocation(t *testing.T) {
	for _, cause := range []error{
		fixture.DiskFull, fixture.WriteProtected, fs.ErrPermission, fs.ErrNotExist, syscall.ENAMETOOLONG,
		errors.New("the stick was pulled out"),
	} {
		err := Writing("/x/m.jsonl", &fs.PathError{Op: "open", Path: "/x/m.jsonl", Err: cause})
		fixture.Advised(t, err, "/x/m.jsonl")
	}
	readOnly := &fs.PathError{Op: "open", Path: "/x/t.db", Err: fixture.WriteProtected}
	database, _ := lang.Sentence(Saving("/x/t.db", readOnly))
	if !strings.Contains(database[lang.Vietnamese], "--db") || !strings.Contains(database[lang.English], "--db") {
		t.Errorf("the message for a database does not mention --db: %v", database)
	}
}

// The message for an invalid record names the event and the type of problem.
func TestVerifyError_NamesEventAndCause(t *testing.T) {
	for cause, vi := range map[error]string{
		meeting.ErrVerdict:      "kết quả công bố không khớp với số phiếu",
		meeting.ErrChain:        "các bản ghi không nối tiếp nhau",
		meeting.ErrUnknownKind:  "bản ghi do phiên bản mới hơn tạo ra",
		errors.New("a refusal"): "nội dung bản ghi không hợp lệ",
	} {
		e := &VerifyError{Path: "m.jsonl", Line: 8, ID: "m", Seq: 7, Err: cause}
		want := "Hồ sơ m trong m.jsonl không hợp lệ từ bản ghi số 7, dòng 8: " + vi + ". "
		if message := e.Sentence()[lang.Vietnamese]; !strings.HasPrefix(message, want) {
			t.Errorf("%v: %q", cause, message)
		}
		want = "The record of m in m.jsonl is invalid from event 7, line 8: "
		if message := e.Sentence()[lang.English]; !strings.HasPrefix(message, want) {
			t.Errorf("%v: %q", cause, message)
		}
		if !Misused(e) || !IsInvalidRecord(e) || Misused(&VerifyError{ID: "m", Seq: 7, Err: cause}) {
			t.Errorf("%v: want an invalid record, which is misuse in an archive but not in a database", cause)
		}
	}
}
