package export

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/data/demo"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
)

func renderString(s string) func(io.Writer) error {
	return func(w io.Writer) error {
		_, err := io.WriteString(w, s)
		return err
	}
}

// readDirContents returns the content of each file in dir, by name.
func readDirContents(t *testing.T, dir string) map[string]string {
	t.Helper()
	entries, err := os.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	contents := map[string]string{}
	for _, e := range entries {
		data, _ := os.ReadFile(filepath.Join(dir, e.Name()))
		contents[e.Name()] = string(data)
	}
	return contents
}

func TestWrite_CreatesAndReplacesPrivateFile(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "hoi-nghi", "2020")
	for _, text := range []string{"cũ", "mới"} {
		path, err := Write(dir, "biên bản.docx", renderString(text))
		if err != nil || path != filepath.Join(dir, "biên bản.docx") {
			t.Fatalf("%q, %v", path, err)
		}
		if got := readDirContents(t, dir); len(got) != 1 || got["biên bản.docx"] != text {
			t.Fatalf("the folder holds %q", got)
		}
	}
	if runtime.GOOS == "windows" {
		return // Windows has no such permission bits
	}
	for path, want := range map[string]os.FileMode{dir: 0o700, filepath.Join(dir, "biên bản.docx"): 0o600} {
		if s, err := os.Stat(path); err != nil || s.Mode().Perm() != want {
			t.Errorf("%s: %v, %v", path, s.Mode(), err)
		}
	}
}

func TestWrite_FailedRenderLeavesOnlyOldFile(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	if _, err := Write(dir, "a.md", renderString("cũ")); err != nil {
		t.Fatal(err)
	}
	broken := errors.New("broken")
	_, err := Write(dir, "a.md", func(w io.Writer) error { return errors.Join(renderString("nửa")(w), broken) })
	var fileErr *FileError
	if !errors.Is(err, broken) || !errors.As(err, &fileErr) {
		t.Fatalf("the error is %v", err)
	}
	if fileErr.Step != "render" || fileErr.Path != filepath.Join(dir, "a.md") {
		t.Errorf("the error is %v", err)
	}
	func() {
		defer func() { _ = recover() }()
		_, _ = Write(dir, "a.md", func(io.Writer) error { panic("broken") })
	}()
	if got := readDirContents(t, dir); len(got) != 1 || got["a.md"] != "cũ" {
		t.Errorf("the folder holds %q", got)
	}
}

func TestWrite_UsesNewNameIfFileIsLocked(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	locked := []string{"a.docx"}
	// Windows refuses to rename over an open file.
	rename := func(from, to string) error {
		if slices.Contains(locked, filepath.Base(to)) {
			return os.ErrPermission
		}
		return os.Rename(from, to)
	}
	for _, name := range []string{"a.docx", "a-2.docx"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte("cũ"), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	path, err := writeFile(dir, "a.docx", renderString("mới"), rename)
	if err != nil || filepath.Base(path) != "a-2.docx" {
		t.Fatalf("%q, %v", path, err)
	}
	locked = append(locked, "a-2.docx")
	path, err = writeFile(dir, "a.docx", renderString("mới nữa"), rename)
	if err != nil || filepath.Base(path) != "a-3.docx" {
		t.Fatalf("%q, %v", path, err)
	}
	got := readDirContents(t, dir)
	if len(got) != 3 || got["a.docx"] != "cũ" || got["a-2.docx"] != "mới" || got["a-3.docx"] != "mới nữa" {
		t.Errorf("the folder holds %q", got)
	}
}

func TestWrite_ReportsFailedStep(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	never := func(string, string) error { return os.ErrPermission }
	var fileErr *FileError
	_, err := writeFile(dir, "a.docx", renderString("mới"), never)
	if !errors.Is(err, os.ErrPermission) || !errors.As(err, &fileErr) || fileErr.Step != "replace" {
		t.Errorf("the error is %v", err)
	}
	if got := readDirContents(t, dir); len(got) != 0 {
		t.Errorf("the folder holds %q", got)
	}
	_, err = Write(filepath.Join(dir, "a"), "..", renderString(""))
	if !errors.Is(err, ErrName) {
		t.Errorf("the error for the name .. is %v", err)
	}
	if err := os.WriteFile(filepath.Join(dir, "file"), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	_, err = Write(filepath.Join(dir, "file", "sub"), "a", renderString(""))
	if !errors.As(err, &fileErr) || fileErr.Step != "make folder" {
		t.Errorf("the error for a file in the place of a folder is %v", err)
	}
}

func TestWrite_LeavesFolderOfSameName(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	if err := os.Mkdir(filepath.Join(dir, "a.md"), 0o700); err != nil {
		t.Fatal(err)
	}
	if path, err := Write(dir, "a.md", renderString("mới")); err != nil || filepath.Base(path) != "a-2.md" {
		t.Errorf("%q, %v", path, err)
	}
}

func TestFileName_Sanitises(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]string{
		"bien-ban.docx":                    "bien-ban.docx",
		"Biên bản hội nghị.docx":           "Biên bản hội nghị.docx",
		"Hoa\u0300.md":                     "Hoà.md",
		"../../etc/passwd":                 "-..-etc-passwd",
		`C:\Windows\a.txt`:                 "C--Windows-a.txt",
		"con.docx":                         "_con.docx",
		"NUL":                              "_NUL",
		"com1.tar.gz":                      "_com1.tar.gz",
		"LPT¹.txt":                         "_LPT¹.txt",
		"command.md":                       "command.md",
		"a\x00b\n.md":                      "ab.md",
		"\u202efdp.exe":                    "fdp.exe",
		" ẩn. ":                            "ẩn",
		".bashrc":                          "bashrc",
		"a\xff.md":                         "a-.md",
		strings.Repeat("ư", 200):           strings.Repeat("ư", 50),
		strings.Repeat("a", 200) + ".docx": strings.Repeat("a", 95) + ".docx",
	} {
		if got, err := fileName(name); got != want || err != nil {
			t.Errorf("FileName(%q) = %q, %v, want %q", name, got, err, want)
		}
	}
	for _, name := range []string{"", ".", "..", " . ", "\x00", "\u200b"} {
		if got, err := fileName(name); !errors.Is(err, ErrName) {
			t.Errorf("FileName(%q) = %q, %v", name, got, err)
		}
	}
}

func TestSlug_ConvertsTitles(t *testing.T) {
	t.Parallel()
	for title, want := range map[string]string{
		"Hội nghị tổng kết Cụm thi đua số 1, năm 2020":                                "hoi-nghi-tong-ket-cum-thi-dua-so-1-nam-2020",
		"  ĐẠI HỘI – Ưu tú/2021  ":                                                    "dai-hoi-uu-tu-2021",
		"Hội nghị tổng kết công tác thi đua, khen thưởng năm 2020 và ký kết giao ước": "hoi-nghi-tong-ket-cong-tac-thi-dua-khen-thuong-nam-2020-va",
		strings.Repeat("a", 99): strings.Repeat("a", 60),
		"":                      "",
		"…/…":                   "",
		"CON":                   "con-1",
		"../..":                 "",
		"Ho\u0323\u0302i nghị":  "hoi-nghi",
	} {
		if got := Slug(title); got != want {
			t.Errorf("Slug(%q) = %q, want %q", title, got, want)
		}
	}
}

func FuzzFileName(f *testing.F) {
	for _, s := range []string{
		"", "..", "a/b", `a\b`, "con", "Biên bản.docx", "\xff", strings.Repeat("ệ", 99) + ".docx",
	} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, s string) {
		name, err := fileName(s)
		if err != nil {
			return
		}
		staysInFolder := filepath.Base(name) == name && filepath.IsLocal(name) && !strings.ContainsAny(name, `/\:`)
		if name == "" || !staysInFolder || len(name) > maxNameBytes+1 {
			t.Errorf("FileName(%q) = %q", s, name)
		}
		if again, err := fileName(name); again != name || err != nil {
			t.Errorf("FileName(%q) = %q, %v", name, again, err)
		}
		if slug := Slug(s); len(slug) > 62 || strings.Trim(slug, "abcdefghijklmnopqrstuvwxyz0123456789-") != "" {
			t.Errorf("Slug(%q) = %q", s, slug)
		}
	})
}

// Each failure has a complete message in both languages, which names the path.
func TestFileError_Sentence(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "file"), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	below := filepath.Join(dir, "file", "sub", "deeper")
	_, err := Write(below, "a.md", renderString(""))
	var blocked *FileError
	missingFolder := &FileError{Step: "make folder", Path: filepath.Join(dir, "new")}
	if !errors.As(err, &blocked) || !blocked.InTheWay() || missingFolder.InTheWay() {
		t.Fatalf("a file in the way: %v", err)
	}
	for _, c := range []struct {
		err    *FileError
		vi, en string
	}{
		{
			blocked, "Không tạo được thư mục " + below + " vì trên đường dẫn đã có tệp",
			"Cannot create the folder " + below + " because part of its path is a file",
		},
		{
			&FileError{"make folder", "/p", os.ErrPermission}, "Không có quyền ghi /p. ",
			"You do not have permission to write /p. ",
		},
		{
			&FileError{"create", "/p/a.md", os.ErrPermission}, "Không có quyền ghi /p/a.md. ",
			"You do not have permission to write /p/a.md. ",
		},
		{
			&FileError{"replace", "/p/a.md", os.ErrPermission}, "Không ghi đè được /p/a.md. Hãy đóng tệp",
			"Cannot replace /p/a.md. Close it",
		},
		{
			&FileError{"write", "/p/a.md", &os.PathError{Err: fixture.DiskFull}}, "Đĩa đã đầy, chưa ghi được /p/a.md. ",
			"The disk is full, so /p/a.md was not written. ",
		},
		{
			&FileError{"render", "/p/a.md", errors.Join(fixture.DiskFull)}, "Đĩa đã đầy, chưa ghi được /p/a.md. ",
			"The disk is full, so /p/a.md was not written. ",
		},
		{
			&FileError{"write", "/p/a.md", errors.New("the stick was pulled out")},
			"Chưa ghi được /p/a.md. Hãy kiểm tra đĩa hoặc chọn thư mục khác",
			"Cannot write /p/a.md. Check the disk or choose another folder",
		},
		{
			&FileError{"create", "/p/a.md", fixture.WriteProtected},
			"Không ghi được /p/a.md vì thư mục chỉ cho phép đọc",
			"Cannot write /p/a.md because the location is read-only. ",
		},
		{
			&FileError{"name", "/p", ErrName}, "Tên tệp cần ghi trong /p không hợp lệ. ",
			"The name of a file in /p is invalid. ",
		},
		{&FileError{"render", "/p/a.md", ErrBlock}, "Không dàn trang được /p/a.md. ", "Cannot lay out /p/a.md. "},
		{&FileError{"write", "/p/a.md", errors.New("?")}, "Chưa ghi được /p/a.md. ", "Cannot write /p/a.md. "},
	} {
		text := c.err.Sentence()
		vi, en := text[lang.Vietnamese], text[lang.English]
		complete := strings.HasSuffix(vi, ".") && strings.HasSuffix(en, ".")
		if !strings.HasPrefix(vi, c.vi) || !strings.HasPrefix(en, c.en) || !complete {
			t.Errorf("%v: %q, %q", c.err, vi, en)
		}
	}
}

// Meetings with the same title get different folders, and one meeting always
// gets the same folder.
func TestMeetingFolder_IsUniqueAndStable(t *testing.T) {
	t.Parallel()
	begin := func(title string, year int, at time.Time) *meeting.Meeting {
		t.Helper()
		setup := demo.Setup()
		setup.Info.Title, setup.Info.Year = title, year
		m := &meeting.Meeting{}
		e, err := m.Decide(meeting.Created{Setup: setup}, at, at, "secretary")
		if err != nil {
			t.Fatal(err)
		}
		if err := m.Apply(e); err != nil {
			t.Fatal(err)
		}
		return m
	}
	const title = "Hội nghị tổng kết công tác thi đua, khen thưởng của Cụm"
	at := time.Date(2020, 12, 18, 7, 0, 0, 0, time.UTC)
	first, again := MeetingFolder(begin(title, 2020, at)), MeetingFolder(begin(title, 2020, at))
	later, year := MeetingFolder(begin(title, 2020, at.Add(time.Hour))), MeetingFolder(begin(title, 2021, at))
	const prefix = "hoi-nghi-tong-ket-cong-tac-thi-dua-khen-2020-"
	if first != again || first == later || first == year || !strings.HasPrefix(first, prefix) {
		t.Errorf("%q, %q, %q, %q", first, again, later, year)
	}
	if !strings.Contains(year, "-2021-") || len(first) > 60 {
		t.Errorf("%q, %q", first, year)
	}
	got := MeetingFolder(begin("Tổng kết năm 2020", 2020, at))
	if !strings.HasPrefix(got, "tong-ket-nam-2020-") || strings.Count(got, "2020") > 1 {
		t.Errorf("the year twice: %q", got)
	}
	if got := MeetingFolder(begin("…", 2020, at)); !strings.HasPrefix(got, "hoi-nghi-2020-") {
		t.Errorf("of a title without a letter: %q", got)
	}
}
