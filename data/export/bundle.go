package export

import (
	"archive/zip"
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"thuky/data/attachments"
	"thuky/data/export/internal/pdf"
	"thuky/data/export/internal/typeface"
	"thuky/data/pdfium"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
)

// MaxBundleSize is the most bytes of attachments that are bound as one PDF.
const MaxBundleSize = 400 << 20

var emptyBundleReasons = map[string]lang.Text{
	paper.PackKind: {
		"Chưa có gì để đưa vào tập tài liệu họp. Hãy nhập chương trình trước.",
		"There is nothing to put in the meeting pack. Enter the agenda first.",
	},
	paper.DossierKind: {
		"Chưa có hồ sơ khen thưởng vì chưa ai được đề nghị. Hãy công bố kết quả bình xét trước.",
		"There is no dossier, because nobody is proposed for an award. Declare the results first.",
	},
}

// A BundleOrder says which pack or dossier to export.
type BundleOrder struct {
	Kind     string           // one of [paper.BundleKinds]
	Last     *meeting.Meeting // the meeting whose minutes go in a pack; may be nil
	Files    attachments.Folder
	Progress func(pages, total int) // may be nil
}

// Bundle exports the pack or the dossier of m as [Office.Meeting] exports documents, and returns the paths.
//
// A pack is a PDF, with any attachments that cannot be bound beside it. Those of confidential items
// form a second pack in the private folder. A dossier is a ZIP file of unchanged files, and the
// same as a PDF. Nothing is written if an attachment is missing or has changed.
func (o Office) Bundle(m *meeting.Meeting, dir string, order BundleOrder) ([]string, error) {
	bundles := []paper.Bundle{paper.Pack(m, order.Last), paper.ConfidentialPack(m)}
	if order.Kind == paper.DossierKind {
		bundles = []paper.Bundle{paper.Dossier(m)}
	}
	bundles = slices.DeleteFunc(bundles, func(b paper.Bundle) bool { return len(b.Parts) == 0 })
	if len(bundles) == 0 {
		return nil, lang.Errorf(nil, emptyBundleReasons[order.Kind])
	}
	if err := checkFiles(order.Files, bundles); err != nil {
		return nil, err
	}

	folders := o.openMeetingFolders(m, dir)
	defer folders.finishExport()
	o.fonts = typeface.NewFontSet(o.FontDirs...)
	w := &bundleWriter{Office: o, BundleOrder: order}
	defer w.reader.Close()

	var err error
	for _, b := range bundles {
		c := bundleContent(m, order.Kind).withLastMeeting(order.Last)
		if b.IsConfidential {
			c = paper.ConfidentialKind + " " + paper.PackKind
		}
		err = cmp.Or(err, w.write(folders.forContent(c), b, c))
	}

	if names := paper.WinnersWithoutReport(m); order.Kind == paper.DossierKind && names != nil {
		folders.public.warn(reportsWarning(names))
	}
	if err == nil && len(w.glyphs.Missing) > 0 {
		err = &w.glyphs
	}
	return slices.Concat(folders.public.paths, folders.private.paths), err
}

// checkFiles returns an error that names each attachment of the bundles that is missing or has changed.
func checkFiles(files attachments.Folder, bundles []paper.Bundle) (err error) {
	for _, b := range bundles {
		for _, p := range b.Parts {
			if p.Document == nil {
				err = errors.Join(err, files.Check(p.Attachment))
			}
		}
	}
	return err
}

// A bundleWriter writes the files of one BundleOrder.
type bundleWriter struct {
	Office
	BundleOrder
	reader pdfium.Process
	glyphs GlyphError
}

// write writes the files of b, which all have the content c.
func (w *bundleWriter) write(to *exportFolder, b paper.Bundle, c content) error {
	sources := make([]pdfium.Source, len(b.Parts))
	for i, p := range b.Parts {
		var err error
		if sources[i], err = w.source(p); err != nil {
			return &FileError{Step: "render", Path: p.Title, Err: err}
		}
		if p.Document != nil {
			w.glyphs.Missing = append(w.glyphs.Missing, missingGlyphs(*p.Document, w.fonts)...)
		} else if err := w.inspectOldScan(&b.Parts[i].Attachment.File, sources[i]); err != nil {
			return err
		}
	}

	var err error
	write := func(name string, render func(io.Writer) error) {
		if err == nil {
			err = withOwnSentence(to.writeFile(name, c, render))
		}
	}
	if b.Kind == paper.DossierKind {
		write(b.File+".zip", func(out io.Writer) error { return w.writeZIP(out, b, sources) })
	}
	write(b.File+".pdf", func(out io.Writer) error { return w.bind(out, b, sources, to.dir) })
	for i, p := range b.Parts {
		if !p.IsBound() && b.Kind == paper.PackKind {
			write(b.File+"-"+partFileName(b, i),
				func(out io.Writer) error { return attachments.Copy(out, w.Files.Open, p.Attachment) })
		}
	}
	return err
}

// inspectOldScan completes file if an earlier release saved it without reading it. s is its source.
func (w *bundleWriter) inspectOldScan(file *meeting.File, s pdfium.Source) error {
	if file.Pages > 0 || !file.HasPages() {
		return nil
	}
	summary, err := w.reader.Inspect(context.Background(), s)
	file.Pages, file.HidesLayers = summary.Pages, summary.HidesLayers
	return err
}

// withOwnSentence returns the cause of a failure to render if that explains itself, and otherwise err.
func withOwnSentence(err error) error {
	if failure, ok := errors.AsType[*FileError](err); ok && failure.Step == "render" {
		if _, isExplained := lang.Sentence(failure.Err); isExplained {
			return failure.Err
		}
	}
	return err
}

// source returns the file of an attachment, or else the PDF of a document.
func (w *bundleWriter) source(p paper.Part) (pdfium.Source, error) {
	if p.Document == nil {
		s := pdfium.SourceOf(p.Attachment, w.Files.Path(p.Attachment.File))
		s.Name = p.Title
		return s, nil
	}

	d, out := *p.Document, new(bytes.Buffer)
	if d.Letterhead.Agency != "" {
		d.Logo = w.Logo
	}
	err := writePDF(out, pdf.FitToPages(d), w.fonts)
	return pdfium.Source{Name: p.Title, Content: out.Bytes()}, err
}

// partFileName returns the name of the part of b with index i as a file of its own. It starts with the
// part's number in the contents, and has nothing that could leave a folder.
func partFileName(b paper.Bundle, i int) string {
	p, digits := b.Parts[i], max(2, len(fmt.Sprint(len(b.Parts))))
	extension := p.Attachment.File.Extension
	if p.Document != nil {
		extension = ".pdf"
	}
	return strings.TrimSuffix(fmt.Sprintf("%0*d-%s", digits, i+1, Slug(p.Title)), "-") + extension
}

// writeZIP writes each part of b as a numbered file. Attachments keep their bytes, and so their signatures.
func (w *bundleWriter) writeZIP(out io.Writer, b paper.Bundle, sources []pdfium.Source) error {
	z := zip.NewWriter(out)
	for i, p := range b.Parts {
		entry, err := z.CreateHeader(&zip.FileHeader{
			Name: partFileName(b, i), Method: zip.Deflate, Modified: b.Changed(),
		})
		switch {
		case err != nil:
		case p.Document != nil:
			_, err = entry.Write(sources[i].Content)
		default:
			err = attachments.Copy(entry, w.Files.Open, p.Attachment)
		}
		if err != nil {
			return err
		}
	}
	return z.Close()
}

// bind writes the contents of b and the parts that can be bound as one PDF. scratch is a folder for a temporary file.
func (w *bundleWriter) bind(out io.Writer, b paper.Bundle, sources []pdfium.Source, scratch string) error {
	book, size := pdfium.Book{Title: b.Title}, int64(0)
	pagesBefore := make([]int, len(b.Parts)) // without the contents
	for i, p := range b.Parts {
		if !p.IsBound() {
			continue
		}
		pages, err := w.countPages(sources[i], p.Attachment.File.Pages)
		if err != nil {
			return err
		}
		pagesBefore[i], book.Pages = book.Pages, book.Pages+pages
		book.Parts, size = append(book.Parts, sources[i]), size+p.Attachment.File.Size
	}
	if size > MaxBundleSize {
		return lang.Errorf(attachments.ErrSize, lang.Text{
			"Không gộp được “%s” thành một tệp PDF vì các tệp đính kèm vượt quá %d MiB. Hãy dùng các tệp nhỏ hơn.",
			"“%s” cannot be bound as one PDF, because its attachments exceed %d MiB. Use smaller files.",
		}, b.Title, MaxBundleSize>>20)
	}

	contents, pages, err := w.contents(b, pagesBefore)
	if err != nil {
		return err
	}
	book.Parts, book.Pages = slices.Insert(book.Parts, 0, contents), book.Pages+pages
	return w.reader.Bind(context.Background(), out, book, scratch, func(done int) {
		if w.Progress != nil {
			w.Progress(done, book.Pages)
		}
	})
}

// countPages returns known, unless that is 0. It then counts the pages of s.
func (w *bundleWriter) countPages(s pdfium.Source, known int) (int, error) {
	if known > 0 {
		return known, nil
	}
	summary, err := w.reader.Inspect(context.Background(), s)
	return summary.Pages, err
}

// contents returns the table of contents of b, and its number of pages. Its figures depend on that number.
func (w *bundleWriter) contents(b paper.Bundle, pagesBefore []int) (s pdfium.Source, pages int, err error) {
	for assumed := 1; ; assumed = pages {
		first := make([]int, len(pagesBefore))
		for i, before := range pagesBefore {
			first[i] = assumed + before + 1
		}

		if s, err = w.source(paper.Part{Title: b.Title, Document: new(b.Contents(first))}); err != nil {
			return s, 0, err
		}
		if pages, err = w.countPages(s, 0); err != nil || pages <= assumed { // larger figures never save a page
			return s, pages, err
		}
	}
}

// A reportsWarning names the winners whose report a dossier lacks.
type reportsWarning []string

func (w reportsWarning) Error() string { return w.Sentence()[lang.English] }

// Warning returns true, because the dossier was written.
func (reportsWarning) Warning() bool { return true }

// Sentence returns the message for the user, in each language.
func (w reportsWarning) Sentence() lang.Text {
	return lang.Text{
		"Hồ sơ còn thiếu Báo cáo thành tích của: %s. Hãy đính kèm rồi xuất lại.",
		"The dossier has no report for: %s. Attach each, then export again.",
	}.With(strings.Join(w, "; "))
}
