package data

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"thuky/data/archive"
	"thuky/data/attachments"
	"thuky/data/backup"
	"thuky/data/demo"
	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/data/handover"
	"thuky/data/internal/exportdir"
	"thuky/data/pdfium"
	"thuky/data/place"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
)

// compilePDFium fills the cache of compiled code, which parallel tests would otherwise each fill for themselves.
var compilePDFium = sync.OnceValue(func() error {
	var p pdfium.Process
	defer p.Close()
	_, err := p.Inspect(context.Background(), pdfium.Source{Content: fixture.TextPDF("")})
	return err
})

// attach writes a file with the given name and content, and attaches it to an owner in the meeting id.
func attach(t *testing.T, be Backend, id string, owner meeting.Owner, name string, content []byte) meeting.Attachment {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	writeFile(t, path, content)
	if filepath.Ext(name) == ".pdf" {
		must(t, compilePDFium())
	}
	stored := be.StoreFiles([]string{path})[0]
	must(t, stored.Err)

	a := meeting.Attachment{ID: be.NewID(), Owner: owner, Title: stored.Title, File: stored.File}
	appendTo(t, be, id, meeting.FileAttached{Attachment: a})
	return a
}

func folded(t *testing.T, be Backend, id string) *meeting.Meeting {
	t.Helper()
	m, err := Fold(be.Source(), id)
	must(t, err)
	return m
}

// withMeeting returns a Backend that has the given record under the ID of the demo.
func withMeeting(t *testing.T, record func() ([]meeting.Event, error)) (Backend, *meeting.Meeting) {
	t.Helper()
	be := newBookBackend(t)
	events, err := record()
	must(t, errors.Join(err, be.Import(demo.ID, events)))
	return be, folded(t, be, demo.ID)
}

func item(m *meeting.Meeting, index int) meeting.Owner { return meeting.Owner{Item: m.Items[index].ID} }

// wantOnly checks that a folder has exactly the files of list, unchanged.
func wantOnly(t *testing.T, folder attachments.Folder, list ...meeting.Attachment) {
	t.Helper()
	for _, a := range list {
		must(t, folder.Check(a))
	}
	if others := folder.Unused(list); others != nil {
		t.Errorf("%s also has %q", folder, others)
	}
}

// spoil changes the stored file of a, but not its size.
func spoil(t *testing.T, folder attachments.Folder, a meeting.Attachment) {
	t.Helper()
	must(t, os.Chmod(folder.Path(a.File), 0o600))
	writeFile(t, folder.Path(a.File), bytes.Repeat([]byte("x"), int(a.File.Size)))
}

func TestStoreFiles_RefusesAndKeepsNothing(t *testing.T) {
	t.Parallel()
	must(t, compilePDFium())
	be, dir := newBookBackend(t), t.TempDir()
	writeFile(t, filepath.Join(dir, "empty.docx"), nil)
	writeFile(t, filepath.Join(dir, "broken.pdf"), []byte("%PDF-1.7 and no more"))

	for name, want := range map[string]error{"empty.docx": attachments.ErrSize, "broken.pdf": pdfium.ErrDamaged} {
		err := be.StoreFiles([]string{filepath.Join(dir, name)})[0].Err
		sentence, _ := lang.Sentence(err)
		if !errors.Is(err, want) || !strings.Contains(sentence[lang.Vietnamese], name) {
			t.Errorf("%s gives %v", name, err)
		}
	}
	if left := namesIn(t, string(be.attachmentFolder()), "*"); left != nil {
		t.Errorf("the folder has %q", left)
	}
}

func TestStoreFiles_RefusesHugeFile(t *testing.T) {
	fixture.Slow(t, "it copies 256 MiB")
	be, path := newBookBackend(t), filepath.Join(t.TempDir(), "huge.pdf")
	writeFile(t, path, nil)
	must(t, os.Truncate(path, meeting.MaxFileSize+1))
	err := be.StoreFiles([]string{path})[0].Err
	if !errors.Is(err, attachments.ErrSize) || !strings.Contains(err.Error(), "huge.pdf") {
		t.Errorf("got %v", err)
	}
}

func TestStoreFiles_RestoresMissingOrChangedFile(t *testing.T) {
	t.Parallel()
	be, m := withMeeting(t, demo.Planned)
	a, folder := attach(t, be, demo.ID, item(m, 1), "Báo cáo.PPTX", []byte("slides")), be.attachmentFolder()
	if a.Title != "Báo cáo" || a.File.Extension != ".pptx" {
		t.Errorf("the attachment is %+v", a)
	}

	again := filepath.Join(t.TempDir(), "copy.pptx")
	writeFile(t, again, []byte("slides"))
	for want, damage := range map[error]func(){
		attachments.ErrChanged: func() { spoil(t, folder, a) },
		attachments.ErrMissing: func() { must(t, os.Remove(folder.Path(a.File))) },
	} {
		damage()
		if err := folder.Check(a); !errors.Is(err, want) || !strings.Contains(err.Error(), a.Title) {
			t.Errorf("got %v, want %v", err, want)
		}
		must(t, be.StoreFiles([]string{again})[0].Err)
		wantOnly(t, folder, a)
	}
}

func TestHandOver_BringsOnlyCurrentAttachments(t *testing.T) {
	t.Parallel()
	from, m := withMeeting(t, func() ([]meeting.Event, error) {
		events, err := demo.Planned()
		return events[:1], err
	})
	kept := attach(t, from, demo.ID, item(m, 1), "kept.xlsx", []byte("kept"))
	removed := attach(t, from, demo.ID, item(m, 1), "removed.xlsx", []byte("removed"))
	appendTo(t, from, demo.ID, meeting.AttachmentRemoved{Of: removed.ID})

	single, err := from.HandOver(demo.ID, func(int, int) {})
	must(t, err)
	book, err := from.HandOverBook([]string{demo.ID})
	must(t, err)
	for _, file := range []string{single, book} {
		packed := fixture.Unzip(t, readFile(t, file))
		if slices.Contains(slices.Collect(maps.Values(packed)), "removed") {
			t.Errorf("%s has the removed file", file)
		}
	}

	to, toBook := newBookBackend(t), newBookBackend(t)
	_, err = to.TakeOver(single)
	_, bookErr := toBook.TakeOverBook(book)
	must(t, errors.Join(err, bookErr))
	wantOnly(t, to.attachmentFolder(), kept)
	wantOnly(t, toBook.attachmentFolder(), kept)

	spoil(t, from.attachmentFolder(), kept)
	file, err := from.HandOverBook([]string{demo.ID})
	if file == "" || !errors.Is(err, attachments.ErrChanged) {
		t.Fatalf("with a changed file, the handover gives %q, %v", file, err)
	}
	imported, err := newBookBackend(t).TakeOverBook(file)
	if len(imported) != 1 || !errors.Is(err, attachments.ErrMissing) {
		t.Errorf("without the file, the import gives %v, %v", imported, err)
	}
}

// keepScanAsEarlierRelease records a scan of the signed minutes, and saves it among the exports.
func keepScanAsEarlierRelease(t *testing.T, be Backend, id string) {
	t.Helper()
	const sumOfSigned = "4a3cdfae6f291c8f544daea5b72905cf9e74c1ed427d831ad0d7ca00c73c794d"
	kept := meeting.SignedCopyKept{File: "signed-minutes-4a3cdfae.pdf", Sum: sumOfSigned}
	folder := be.createMeetingFolder(folded(t, be, id))
	writeFile(t, filepath.Join(folder, kept.File), []byte("signed"))
	appendTo(t, be, id, kept)
}

// scanOf returns the content of the signed copy of the minutes of the meeting id.
func scanOf(t *testing.T, be Backend, id string) string {
	t.Helper()
	m := folded(t, be, id)
	var content strings.Builder
	adopted := m.AttachmentsOf(meeting.Owner{Document: meeting.MinutesDocument})[0]
	must(t, attachments.Copy(&content, be.attachmentFolder().Open, adopted))
	return content.String()
}

func TestTakeOver_AdoptsScanThatEarlierReleasePacked(t *testing.T) {
	t.Parallel()
	from, m := withMeeting(t, demo.Finished)
	keepScanAsEarlierRelease(t, from, demo.ID)
	events, err := from.Events(demo.ID)
	file, record := filepath.Join(t.TempDir(), "a.thuky"), archive.Archive{ID: demo.ID, Events: events}
	must(t, err)
	must(t, errors.Join(handover.Write(file, record, handover.Attached{}, from.meetingFolder(m), t.TempDir(), nil)))

	to := newBookBackend(t)
	must(t, ReceiveAttachments(to.attachmentFolder(), file, folded(t, from, demo.ID))) // as thuky restore does
	must(t, to.Import(demo.ID, events))
	if got := scanOf(t, to, demo.ID); got != "signed" {
		t.Errorf("the scan is %q", got)
	}
}

func (l *laptop) syncFiles() {
	l.t.Helper()
	_, err := NewFileMirror(l.Backend, place.Drives).Sync()
	must(l.t, err)
}

func TestFileMirror_CarriesAttachmentsBothWays(t *testing.T) {
	borrower, lender, stick := newLaptop(t), newLender(t), t.TempDir()
	borrower.startMeeting(stick)
	m := folded(t, borrower.Backend, demo.ID)
	first := attach(t, borrower.Backend, demo.ID, item(m, 1), "first.docx", []byte("first"))
	removed := attach(t, borrower.Backend, demo.ID, item(m, 1), "removed.docx", []byte("removed"))
	appendTo(t, borrower.Backend, demo.ID, meeting.AttachmentRemoved{Of: removed.ID})
	borrower.recordAndSync("the record does not wait")
	wantOnly(t, attachments.In(stick))
	borrower.syncFiles()
	wantOnly(t, attachments.In(stick), first)

	own := attach(t, lender.Backend, "chess", item(m, 1), "own.docx", []byte("chess"))
	_, err := lender.TakeOver(onlyHandoverFile(t, stick))
	must(t, err)
	second := attach(t, lender.Backend, demo.ID, item(m, 1), "second.docx", []byte("second"))
	lender.restartMirror()
	lender.recordAndSync("on the borrowed laptop")
	lender.syncFiles()
	wantOnly(t, lender.attachmentFolder(), own, first, second)
	wantOnly(t, attachments.In(stick), first, second)

	must(t, borrower.Import(demo.ID, lender.events))
	borrower.syncFiles()
	wantOnly(t, borrower.attachmentFolder(), first, removed, second)
}

func TestRemoveUnused_SparesWhatAnyRecordOrBackupNames(t *testing.T) {
	t.Parallel()
	be, m := withMeeting(t, demo.Planned)
	folder, database, later := be.attachmentFolder(), be.File().Path(), time.Now().Add(time.Hour)
	removed := attach(t, be, demo.ID, item(m, 1), "a.docx", []byte("it can be undone"))
	appendTo(t, be, demo.ID, meeting.AttachmentRemoved{Of: removed.ID})
	file, err := folder.Add(strings.NewReader("no event followed"), ".docx", func(string) error { return nil })
	must(t, err)
	writeFile(t, filepath.Join(string(folder), "her own.docx"), []byte("not ours"))

	attachments.RemoveUnused(database, time.Now().Add(-time.Hour))
	wantOnly(t, folder, removed, meeting.Attachment{File: file})
	attachments.RemoveUnused(database, later)
	wantOnly(t, folder, removed)

	kept, err := be.Delete(demo.ID)
	must(t, errors.Join(err, be.Close(), os.Remove(database)))
	must(t, openAt(t, database).Close())
	attachments.RemoveUnused(database, later)
	wantOnly(t, attachments.Beside(kept), removed)

	must(t, os.RemoveAll(backup.Folder(database)))
	attachments.RemoveUnused(database, later)
	if left := namesIn(t, string(folder), "*"); !slices.Equal(left, []string{"her own.docx"}) {
		t.Errorf("the folder has %q", left)
	}
}

func TestStoreFiles_BackupOpenedInPlaceSharesFolder(t *testing.T) {
	t.Parallel()
	be, m := withMeeting(t, demo.Planned)
	first := attach(t, be, demo.ID, item(m, 1), "first.docx", []byte("first"))
	kept, err := be.Delete(demo.ID) // it makes an automatic backup
	must(t, err)

	opened := Backend{Keeper: backup.NewKeeper(openAt(t, kept))}
	if missing := opened.MissingAttachments(folded(t, opened, demo.ID)); missing != nil {
		t.Errorf("the backup lacks %v", missing)
	}
	second := attach(t, opened, demo.ID, item(m, 1), "second.docx", []byte("second"))
	wantOnly(t, be.attachmentFolder(), first, second)
}

// exportBundle exports a bundle of the meeting id, and returns the paths.
func exportBundle(t *testing.T, be Backend, id string, last *meeting.Meeting, kind string) []string {
	t.Helper()
	must(t, compilePDFium())
	paths, err := be.ExportBundle(folded(t, be, id), last, kind, func(int, int) {})
	if _, isWarning := err.(interface{ Warning() bool }); !isWarning {
		must(t, err)
	}
	return paths
}

// pagesOf returns the text of each page of a PDF, with single spaces.
func pagesOf(t *testing.T, path string) (pages []string) {
	t.Helper()
	for page := range strings.SplitSeq(string(fixture.Output(t, "pdftotext", "-layout", path, "-")), "\f") {
		pages = append(pages, strings.Join(strings.Fields(page), " "))
	}
	return pages[:len(pages)-1]
}

// publicFiles returns the names of the files to send for the meeting id.
func publicFiles(t *testing.T, be Backend, id string) []string {
	t.Helper()
	return namesIn(t, be.meetingFolder(folded(t, be, id)), "[^.]*")
}

func TestExportBundle_PackHasRightPagesAndNoSecret(t *testing.T) {
	t.Parallel()
	be, m := withMeeting(t, demo.Club.Planned)
	const many = 40 // so that the contents need two pages
	accounts := attach(t, be, demo.ID, item(m, 3), "Accounts.pdf", fixture.TextPDF("Income", "Spending"))
	for i := range many {
		accounts.ID, accounts.Title = be.NewID(), fmt.Sprint("Copy ", i)
		appendTo(t, be, demo.ID, meeting.FileAttached{Attachment: accounts})
	}
	budget := attach(t, be, demo.ID, item(m, 1), "budget.xlsx", []byte("cells"))
	budget.Title = `../..\<b>Budget</b>: *2027*`
	appendTo(t, be, demo.ID, meeting.AttachmentChanged{Attachment: budget})
	appendTo(t, be, demo.ID, meeting.ConfidentialitySet{Item: m.Items[4].ID, Confidential: true})
	attach(t, be, demo.ID, item(m, 4), "Quillon complaint.pdf", fixture.TextPDF("Zebedee"))

	paths := exportBundle(t, be, demo.ID, nil, paper.PackKind)
	want := []string{"meeting-pack-02-item-2-b-budget-b-2027.xlsx", "meeting-pack.pdf"}
	if got := publicFiles(t, be, demo.ID); !slices.Equal(got, want) || len(paths) != 3 {
		t.Fatalf("the public files are %q, of %q", got, paths)
	}

	pages := pagesOf(t, paths[0])
	whole := strings.Join(pages, "\n")
	first := slices.IndexFunc(pages, func(p string) bool { return strings.HasPrefix(p, "Income") })
	for _, row := range []string{
		budget.Title + " sent", fmt.Sprintf("Item 4: Accounts %d ", first+1),
		fmt.Sprintf("Copy %d %d ", many-1, len(pages)-1),
	} {
		if !strings.Contains(whole, row) || first < 3 {
			t.Errorf("the contents lack %q: %q", row, pages[:first])
		}
	}
	if strings.Contains(whole, "Quillon") || strings.Contains(whole, "Zebedee") {
		t.Error("the public pack has confidential text")
	}
	secret := strings.Join(pagesOf(t, paths[2]), "\n")
	if !exportdir.IsPrivate(filepath.Dir(paths[2])) || !strings.Contains(secret, "Zebedee") ||
		strings.Contains(secret, "Income") {
		t.Errorf("%s has %q", paths[2], secret)
	}
}

func TestExportBundle_SendsPDFWithHiddenLayerSeparately(t *testing.T) {
	t.Parallel()
	be, m := withMeeting(t, demo.Club.Planned)
	layered := fixture.LayeredPDF("/OFF[5 0 R]", "")
	attach(t, be, demo.ID, item(m, 3), "Plan.pdf", layered)

	paths := exportBundle(t, be, demo.ID, nil, paper.PackKind)
	pack := strings.Join(pagesOf(t, paths[0]), " ")
	if strings.Contains(pack, "LAYER") || !strings.Contains(pack, "Plan sent") {
		t.Errorf("the pack has %q", pack)
	}
	if len(paths) != 2 || !bytes.Equal(readFile(t, paths[1]), layered) {
		t.Errorf("the original is not among %q", paths)
	}
}

func TestExportBundle_DossierDoesNotBindOldScanWithHiddenLayer(t *testing.T) {
	t.Parallel()
	be, m := withMeeting(t, demo.Finished)
	layered := fixture.LayeredPDF("/OFF[5 0 R]", "")
	writeFile(t, filepath.Join(be.createMeetingFolder(m), "scan.pdf"), layered)
	appendTo(t, be, demo.ID, meeting.SignedCopyKept{File: "scan.pdf", Sum: fmt.Sprintf("%x", sha256.Sum256(layered))})

	pages := pagesOf(t, exportBundle(t, be, demo.ID, nil, paper.DossierKind)[1])
	if strings.Contains(strings.Join(pages, " "), "LAYER") || !strings.Contains(pages[0], "gửi riêng") {
		t.Errorf("the dossier has %q", pages)
	}
}

func TestMoveOutdatedExports_MovesPackWhole(t *testing.T) {
	t.Parallel()
	be, m := withMeeting(t, demo.Club.Planned)
	a := attach(t, be, demo.ID, item(m, 3), "accounts.xlsx", []byte("cells"))
	exportBundle(t, be, demo.ID, nil, paper.PackKind)
	replaced := a
	replaced.File.Sum = strings.Repeat("0f", 32)

	wantPublic := func(state string, count int) {
		t.Helper()
		_, warning := be.MoveOutdatedExports(folded(t, be, demo.ID))
		if got := publicFiles(t, be, demo.ID); len(got) != count || warning != nil {
			t.Errorf("%s, the public files are %q: %v", state, got, warning)
		}
	}
	for _, change := range []meeting.Body{
		meeting.ConfidentialitySet{Item: a.Item, Confidential: true},
		meeting.ConfidentialitySet{Item: m.Items[5].ID, Confidential: true}, // the accounts may mention it
		meeting.AttachmentChanged{Attachment: replaced},
		meeting.AttachmentRemoved{Of: a.ID},
	} {
		wantPublic("before "+change.Kind(), 2)
		appendTo(t, be, demo.ID, change)
		wantPublic("after "+change.Kind(), 0)
		appendTo(t, be, demo.ID, meeting.Undone{Seq: folded(t, be, demo.ID).Head().Seq})
	}
}

// startNextMeeting records bodies in the demo, closes it, and creates the meeting "next". It returns the demo.
func startNextMeeting(t *testing.T, be Backend, bodies ...meeting.Body) (last *meeting.Meeting) {
	t.Helper()
	for _, b := range append(bodies, meeting.Closed{Draft: true}) {
		appendTo(t, be, demo.ID, b)
	}

	last = folded(t, be, demo.ID)
	bodies, err := fixture.NextMeeting(last, be.NewID)
	must(t, err)
	events, err := meeting.Begin(bodies, time.Now(), meeting.SecretarySeat)
	must(t, errors.Join(err, be.Import("next", events)))
	return last
}

func noBook() ([]*meeting.Meeting, []paper.Document) { return nil, nil }

func TestMoveOutdatedBookExports_MovesPackWhenLastMinutesLoseText(t *testing.T) {
	t.Parallel()
	be, last := withMeeting(t, demo.Club.Planned)
	public, secret := last.Items[3].ID, last.Items[4].ID
	write := func(item meeting.ID, line string) meeting.MinutesEdited {
		key := meeting.TypedTextKey("in-" + item)
		return meeting.MinutesEdited{
			Entries: []meeting.EntryEdit{{Key: key, Lines: []string{line}}},
			Orders:  []meeting.SectionOrder{{Section: meeting.ItemSection(item), Keys: []meeting.EntryKey{key}}},
		}
	}
	last = startNextMeeting(t, be, meeting.ConfidentialitySet{Item: secret, Confidential: true},
		meeting.ItemBegun{Item: public}, write(public, "The roof leaks. Quillon is ill."), write(secret, "Staff."))
	exportBundle(t, be, "next", last, paper.PackKind)

	wantPublicAfter := func(edit meeting.MinutesEdited, want int) {
		t.Helper()
		edit.Orders = nil
		appendTo(t, be, demo.ID, edit)
		_, warning := be.MoveOutdatedBookExports(folded(t, be, demo.ID), noBook)
		if got := publicFiles(t, be, "next"); len(got) != want || warning != nil {
			t.Fatalf("the public files are %q, want %d: %v", got, want, warning)
		}
	}
	wantPublicAfter(write(secret, "Staff. Quillon is ill."), 1)
	wantPublicAfter(write(public, "The roof leaks."), 0)
}

func TestMoveOutdatedBookExports_MovesPackWithLastMinutes(t *testing.T) {
	t.Parallel()
	be, last := withMeeting(t, demo.Club.Planned)
	last = startNextMeeting(t, be,
		meeting.ItemBegun{Item: last.Items[3].ID}, meeting.DecisionMade{ID: "d1", Text: "Find the float"})

	pack := exportBundle(t, be, "next", last, paper.PackKind)[0]
	if !strings.Contains(strings.Join(pagesOf(t, pack), " "), "Find the float") {
		t.Fatal("the pack lacks the last minutes")
	}

	for _, want := range []int{1, 0} {
		_, warning := be.MoveOutdatedBookExports(folded(t, be, demo.ID), noBook)
		_, ownWarning := be.MoveOutdatedExports(folded(t, be, "next")) // it must not bring the pack back
		if got := publicFiles(t, be, "next"); len(got) != want || warning != nil || ownWarning != nil {
			t.Fatalf("the public files are %q, want %d: %v, %v", got, want, warning, ownWarning)
		}
		appendTo(t, be, demo.ID, meeting.ConfidentialitySet{Item: last.Items[4-want].ID, Confidential: true})
	}

	pack = exportBundle(t, be, "next", folded(t, be, demo.ID), paper.PackKind)[0]
	if strings.Contains(strings.Join(pagesOf(t, pack), " "), "Find the float") {
		t.Error("the new pack has the confidential decision")
	}
}

func TestExportBundle_DossierHasOnlyItsFilesUnchanged(t *testing.T) {
	t.Parallel()
	be, m := withMeeting(t, demo.Finished)
	minutes, winners := paper.Minutes(m), m.Winners(m.Elections[0])
	isLoser := func(u *meeting.Unit) bool {
		return !slices.ContainsFunc(winners, func(c meeting.Candidate) bool { return c.Unit == u.ID })
	}
	signed := fixture.SignedPDF(t, "Proposal")
	attach(t, be, demo.ID, meeting.Owner{Document: "proposal"}, "signed.pdf", signed)
	attach(t, be, demo.ID, meeting.OwnerOf(winners[1]), "second.docx", []byte("second"))
	report := attach(t, be, demo.ID, meeting.OwnerOf(winners[0]), "first.pdf", fixture.TextPDF("first"))
	loser := m.Units[slices.IndexFunc(m.Units, isLoser)]
	attach(t, be, demo.ID, meeting.Owner{Unit: loser.ID}, "loser.docx", []byte("x"))
	attach(t, be, demo.ID, item(m, 1), "slides.pptx", []byte("y"))

	m = folded(t, be, demo.ID)
	paths, warning := be.ExportBundle(m, nil, paper.DossierKind, func(int, int) {})
	message := fmt.Sprint(warning)
	if !strings.Contains(message, winners[2].Name) || strings.Contains(message, winners[0].Name) {
		t.Errorf("the warning is %q", message)
	}
	files := fixture.Unzip(t, readFile(t, paths[0]))
	names := slices.Sorted(maps.Keys(files))
	starts := []string{
		"01-to-trinh.pdf", "02-danh-sach", "03-bien-ban-hoi-nghi", "04-bien-ban-kiem-phieu", "05-bien-ban-kiem-phieu",
		"06-ban-giao-uoc", "07-" + export.Slug(winners[0].Name), "08-" + export.Slug(winners[1].Name),
	}
	if !slices.EqualFunc(names, starts, strings.HasPrefix) ||
		files[names[0]] != string(signed) || files[names[7]] != "second" {
		t.Fatalf("the dossier has %q", names)
	}

	unpacked := filepath.Join(t.TempDir(), names[0])
	writeFile(t, unpacked, []byte(files[names[0]]))
	verdict := fixture.Output(t, "pdfsig", "-nocert", unpacked)
	if !bytes.Contains(verdict, []byte("Signature is Valid")) {
		t.Errorf("pdfsig says %s", verdict)
	}
	pages := pagesOf(t, paths[1])
	if !strings.Contains(pages[1], "SIGNED") || !strings.HasPrefix(pages[len(pages)-1], "first") {
		t.Errorf("the PDF has %q", pages)
	}
	if proposal := export.Text(paper.Proposal(m)[0]); !strings.Contains(proposal, "02 Báo cáo thành tích") {
		t.Errorf("the proposal does not list the reports: %s", proposal)
	}
	if export.Text(paper.Minutes(m)) != export.Text(minutes) {
		t.Error("attaching has changed the minutes")
	}

	must(t, os.Remove(be.attachmentFolder().Path(report.File)))
	paths, err := be.ExportBundle(m, nil, paper.DossierKind, func(int, int) {})
	if paths != nil || !errors.Is(err, attachments.ErrMissing) || !strings.Contains(err.Error(), "“first”") {
		t.Errorf("without a report, the export gives %q, %v", paths, err)
	}
}

func TestDossier_KeepsSignedTellersReportOfRenamedAward(t *testing.T) {
	t.Parallel()
	be, _ := withMeeting(t, func() ([]meeting.Event, error) {
		events, err := demo.Finished()
		closes := func(e meeting.Event) bool { return strings.HasPrefix(e.Kind, "adjourned/") }
		return events[:slices.IndexFunc(events, closes)], err
	})
	appendTo(t, be, demo.ID, meeting.Closed{Draft: true})
	owners := paper.Owners(folded(t, be, demo.ID))
	report := owners[slices.IndexFunc(owners, func(o paper.NamedOwner) bool { return o.File != "" })]
	signed := attach(t, be, demo.ID, report.Owner, "signed.docx", []byte("signed"))

	m := folded(t, be, demo.ID)
	revision := m.NewRevision()
	created, _ := revision.Entries[0].Body.(meeting.Created)
	created.Elections = slices.Clone(created.Elections)
	created.Elections[0].Name, created.Elections[0].Official = "Giấy khen", ""
	revision.Entries[0].Body = created
	revised, _, err := m.Revise(revision)
	must(t, err)
	revised.Reason = "Ghi nhầm tên"
	appendTo(t, be, demo.ID, revised)

	m = folded(t, be, demo.ID)
	if paper.Counts(m)[0].File == report.File {
		t.Fatalf("the report is still called %s", report.File)
	}
	if !slices.ContainsFunc(paper.Dossier(m).Parts, func(p paper.Part) bool { return p.Attachment == signed }) {
		t.Error("the dossier lacks the signed report")
	}
}

func TestPageViewer_ShowsNoChangedFile(t *testing.T) {
	t.Parallel()
	be, m := withMeeting(t, demo.Planned)
	a := attach(t, be, demo.ID, item(m, 1), "slides.pdf", fixture.TextPDF("one", "two"))
	viewer := NewPageViewer(filepath.Join(t.TempDir(), "other.db"), be.File().Path())
	defer viewer.Close()

	spoil(t, be.attachmentFolder(), a)
	if _, err := viewer.Page(t.Context(), a, 1); !errors.Is(err, attachments.ErrChanged) {
		t.Errorf("a changed file gives %v", err)
	}
	attach(t, be, demo.ID, item(m, 2), "again.pdf", fixture.TextPDF("one", "two"))
	if page, err := viewer.Page(t.Context(), a, 1); err != nil || page.Rect.Dx() != 1920 {
		t.Errorf("the restored file gives %v", err)
	}
}
