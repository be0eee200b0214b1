package paper

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/awards"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

// The types of [Bundle]. They are stored, so they never change.
const (
	PackKind    = "pack"
	DossierKind = "dossier"
)

// BundleKinds returns the types of [Bundle].
func BundleKinds() []string { return []string{PackKind, DossierKind} }

// bundleRows holds the name on the screen and the file name of each type of bundle.
var bundleRows = map[string]row{
	PackKind: {
		title: lang.Text{"Tập tài liệu họp", "Meeting pack"}, file: fileNames{"tap-tai-lieu", "meeting-pack"},
	},
	DossierKind: {title: lang.Text{"Hồ sơ khen thưởng", "Dossier"}, file: fileNames{"ho-so-khen-thuong", "dossier"}},
}

// The title and the file name of the pack for confidential items.
var (
	confidentialPackTitle = lang.Text{"Tập tài liệu họp kín", "Confidential meeting pack"}
	confidentialPackFile  = lang.Text{"tap-tai-lieu-hop-kin", "confidential-meeting-pack"}
)

// A Bundle is a list of documents and attachments that are sent as one.
type Bundle struct {
	Kind           string // PackKind or DossierKind
	File           string // as in Document
	Title          string
	Parts          []Part
	IsConfidential bool

	m *meeting.Meeting // the public view
}

// A Part is a document or an attachment in a [Bundle].
type Part struct {
	Title      string
	Document   *Document // nil for an attachment
	Attachment meeting.Attachment
}

// IsBound reports whether p becomes pages of the bundle's PDF. Otherwise it is sent separately.
func (p Part) IsBound() bool {
	file := p.Attachment.File
	return p.Document != nil || (file.HasPages() && !file.HidesLayers)
}

func newBundle(m *meeting.Meeting, kind string) Bundle {
	l := m.Info.Locale.Lang()
	return Bundle{Kind: kind, File: FileName(kind)[l], Title: Title(kind)[l], m: m.Public()}
}

// Pack returns the papers to read before the meeting m: its agenda, the public minutes of last, and the
// attachments of its public items. last is the meeting before m, or nil.
func Pack(m, last *meeting.Meeting) Bundle {
	b := newBundle(m, PackKind)
	f := prose.NewFormatter(b.m)
	for _, d := range rowNamed("programme").documents(b.m) {
		b.Parts = append(b.Parts, Part{Title: f.Localise(Title("programme")), Document: &d})
	}
	if last != nil {
		title := lang.Text{"Biên bản họp %s", "Minutes of %s"}.In(f.Lang(), f.FormatDate(prose.MeetingDay(last)))
		b.Parts = append(b.Parts, Part{Title: title, Document: new(Minutes(last.Public()))})
	}
	b.Parts = append(b.Parts, itemParts(b.m, func(meeting.Attachment) bool { return true })...)
	return b
}

// ConfidentialPack returns the attachments of the confidential items of m. It may have no parts.
func ConfidentialPack(m *meeting.Meeting) Bundle {
	b, l, secrets := newBundle(m, PackKind), m.Info.Locale.Lang(), m.Secrets()
	b.File, b.Title, b.IsConfidential = confidentialPackFile[l], confidentialPackTitle[l], true
	b.Parts = itemParts(m, func(a meeting.Attachment) bool { return secrets.IsConfidential(a.ID) })
	return b
}

// itemParts returns the attachments of the items of m that match, in the order of the agenda. Like the
// agenda, it leaves out skipped items.
func itemParts(m *meeting.Meeting, match func(meeting.Attachment) bool) (parts []Part) {
	f := prose.NewFormatter(m)
	for _, it := range m.Items {
		for _, a := range m.AttachmentsOf(meeting.Owner{Item: it.ID}) {
			if match(a) && !it.Skipped {
				title := lang.Text{"Mục %s: %s", "Item %s: %s"}.In(f.Lang(), m.ItemNumberOrQuotedName(it), a.Title)
				parts = append(parts, Part{Title: title, Attachment: a})
			}
		}
	}
	return parts
}

// Dossier returns the award proposal of m and all that it lists. A document's signed copy replaces it.
// The dossier has no parts if nobody is proposed.
func Dossier(m *meeting.Meeting) Bundle {
	b := newBundle(m, DossierKind)
	if !HasDossier(b.m) {
		return b
	}

	for _, e := range append([]awards.Enclosure{{Kind: "proposal"}}, awards.Enclosures(b.m)...) {
		for _, d := range rowNamed(e.Kind).documents(b.m) {
			if e.Files == nil || slices.Contains(e.Files, d.File) {
				b.Parts = append(b.Parts, documentParts(b.m, e.Kind, d)...)
			}
		}
	}

	reports, _ := awards.WinnersReports(b.m)
	for _, a := range reports {
		title := a.Title
		if owner := OwnerName(b.m, a.Owner); !strings.Contains(title, owner) {
			title = owner + ": " + title
		}
		b.Parts = append(b.Parts, Part{Title: title, Attachment: a})
	}
	return b
}

// HasDossier reports whether the [Dossier] of m has any parts. It builds no document.
func HasDossier(m *meeting.Meeting) bool { return awards.HasProposal(m.Public()) }

// documentParts returns the signed copies of d, a document of the named type, or else d itself.
func documentParts(m *meeting.Meeting, kind string, d Document) (parts []Part) {
	owner := documentOwner(m, kind, d)
	for _, a := range m.AttachmentsOf(owner.Owner) {
		parts = append(parts, Part{Title: owner.Name, Attachment: a})
	}
	if parts == nil {
		return []Part{{Title: owner.Name, Document: &d}}
	}
	return parts
}

// WinnersWithoutReport returns the names of the winners for whom the [Dossier] of m has no attachment.
func WinnersWithoutReport(m *meeting.Meeting) []string {
	_, without := awards.WinnersReports(m.Public())
	return without
}

// Changed returns when the meeting of b last changed, by its own clock.
func (b Bundle) Changed() time.Time { return b.m.Head().At.In(b.m.Info.Locale.Zone()) }

// Contents returns the first pages of the PDF of b. firstPages has the page on which each part starts.
// They bear the date of the meeting's last change, by which readers can tell two versions apart.
func (b Bundle) Contents(firstPages []int) Document {
	w := prose.NewWriter(b.m)
	table := document.Table{Columns: []document.Column{
		w.CentredColumn(prose.NumberColumn, 3),
		w.Column(lang.Text{"Tài liệu", "Document"}, 26),
		w.CentredColumn(lang.Text{"Trang", "Page"}, 6),
	}}
	for i, p := range b.Parts {
		page := w.Localise(lang.Text{"gửi riêng", "sent separately"})
		if p.IsBound() {
			page = strconv.Itoa(firstPages[i])
		}
		table.Rows = append(table.Rows, []string{strconv.Itoa(i + 1), p.Title, page})
	}

	w.WriteCentred(w.Localise(lang.Text{"Bản cập nhật %s", "Version of %s"}, w.FormatDate(b.Changed())))
	w.WriteBlocks(table)
	if slices.ContainsFunc(b.Parts, func(p Part) bool { return p.Attachment.File.Extension == ".pdf" }) {
		w.WriteParagraph(w.Localise(lang.Text{
			"Bản gộp này không giữ chữ ký số và liên kết. Chúng chỉ có trong các tệp gốc.",
			"This combined copy has no digital signatures or links. Only the original files keep them.",
		}))
	}

	d := w.NewDocument(w.ChooseByLanguage(strings.ToUpper(b.Title), b.Title))
	d.File, d.Subject, d.Unpaged, d.Recorded = b.File, w.SubjectLines(), true, b.Changed()
	return d
}

// A NamedOwner is something to which a file can be attached.
type NamedOwner struct {
	meeting.Owner
	Name string
	File string // the file name of a tellers' report, and otherwise empty
}

// signedKinds lists the types of document that may have a signed copy.
var signedKinds = []string{"minutes", "proposal", "list", "count", "scores", "pledge", "resolution", ConfidentialKind}

// Owners returns everything in m to which a file can be attached: the items, the members, the other
// nominees and, once the meeting has closed, the documents that are signed.
func Owners(m *meeting.Meeting) (owners []NamedOwner) {
	add := func(o meeting.Owner) { owners = append(owners, NamedOwner{Owner: o, Name: OwnerName(m, o)}) }
	for _, it := range m.Items {
		add(meeting.Owner{Item: it.ID})
	}
	for _, u := range m.Units {
		add(meeting.Owner{Unit: u.ID})
	}
	for _, t := range m.Elections {
		for _, n := range t.Nominees {
			if n.Unit == "" && !t.IsChoice() {
				add(meeting.Owner{Nominee: n.ID})
			}
		}
	}
	if m.Phase() != meeting.Ended {
		return owners
	}

	for _, kind := range signedKinds {
		if kind == meeting.MinutesDocument || (kind == ConfidentialKind && m.HasClosedSession()) { // too slow to build
			add(meeting.Owner{Document: kind})
		} else if kind != ConfidentialKind {
			for _, d := range KindNamed(kind).Build(m) {
				owners = append(owners, documentOwner(m, kind, d))
			}
		}
	}
	return owners
}

// documentOwner returns the owner of the signed copies of d, a document of the named type.
func documentOwner(m *meeting.Meeting, kind string, d Document) NamedOwner {
	title := prose.NewFormatter(m).Localise(Title(kind))
	if kind != "count" {
		return NamedOwner{Document: kind, Name: title}
	}
	if len(d.Subject) > 0 {
		title += ": " + d.Subject[0]
	}
	return NamedOwner{Document: kind + "/" + d.Vote, Name: title, File: d.File}
}

// OwnerName returns the name of o in the language of m, or "" if m lacks o. It names a document only
// by its type.
func OwnerName(m *meeting.Meeting, o meeting.Owner) string {
	if it := m.Item(o.Item); it != nil {
		return it.Heading()
	}
	if u := m.Unit(o.Unit); u != nil {
		return u.Name
	}
	if _, n := m.FindNominee(o.Nominee); n != nil {
		return n.Name
	}
	kind, _, _ := strings.Cut(o.Document, "/")
	return cmp.Or(prose.NewFormatter(m).Localise(Title(kind)), kind)
}
