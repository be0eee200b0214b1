package paper

import (
	"cmp"
	"slices"
	"sync"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/minutes"
	"thuky/meeting/paper/polling"
	"thuky/meeting/paper/prose"
)

// A row of the table describes one type of document.
type row struct {
	name  string    // see Kind.Name; it is stored, so it never changes
	title lang.Text // the name on the screen

	// file names a document that build has left without a file name. If build
	// chooses names, such as one for each vote, file is how they usually start.
	file fileNames

	// build returns the documents with their usual signatures, or nil if the
	// meeting has no content for them.
	build func(*meeting.Meeting) []Document

	lack         Lack // the reason why build may return nothing
	asked        bool // written only if it is requested by name
	byHand       bool // filled in by hand; see ByHand
	handedOut    bool // printed for everyone invited; see Copies
	confidential bool // build receives the confidential agenda items too

	printsMinutes bool // the document quotes the minutes, so signing stores it; see Sign

	reports func(result) bool // selects the results that it has; nil for none; see DocumentsOn

	neededIf condition // see Kind.IsNeededBy; nil is always

	signers   []meeting.Signers                       // see Kind.SignerChoices
	signedAs  string                                  // the type whose signers it shares, if it has no choice
	signedFor func(*meeting.Meeting) *meeting.Meeting // the version of the meeting that build reads, if any

	sets []membership
}

// fileNames holds a file name in each language, without an extension.
type fileNames lang.Text

// rowNamed returns the row of the named type of document, or the zero row if
// there is none.
func rowNamed(name string) row {
	for _, r := range table() {
		if r.name == name {
			return r
		}
	}
	return row{}
}

// kind returns the part of r that callers see.
func (r row) kind() Kind {
	build := func(m *meeting.Meeting) []Document { return builderOf(m)(r) }
	return Kind{Name: r.name, Build: build, Lack: r.lack, Asked: r.asked}
}

// A builder returns one meeting's documents of the given type.
type builder func(row) []Document

// builderOf returns the builder for m. It builds all but the confidential documents from the public view,
// which it makes only once.
func builderOf(m *meeting.Meeting) builder {
	public := sync.OnceValue(m.Public)
	return func(r row) []Document {
		if r.confidential {
			return r.documents(m)
		}
		return r.documents(public())
	}
}

// documents returns the documents of m. Those that print signed minutes have the signed text.
func (r row) documents(m *meeting.Meeting) []Document {
	if r.printsMinutes && isSigned(m) {
		return r.asSigned(m, r.freshDocuments(m))
	}
	return r.freshDocuments(m)
}

// freshDocuments builds the documents of m, and gives them their file names, their
// date, and the signers, page header and footer that the organisation chose.
func (r row) freshDocuments(m *meeting.Meeting) []Document {
	m = m.BeforeTicks()
	documents := r.build(m)
	for i, d := range documents {
		if d.File == "" {
			documents[i].File = prose.NewFormatter(m).LocaliseFileName(lang.Text(r.file))
		}
		documents[i].Signatures = r.signatures(m, d.Signatures)
		documents[i].SignatureCaption = signatureCaption(m, documents[i])
		documents[i].PageHeader = slices.Clone(m.HouseStyle.PageHeader)
		documents[i].PageFooter = slices.Clone(m.HouseStyle.PageFooter)
		documents[i].Recorded = m.Head().At
	}
	return documents
}

// signatures returns the signature blocks that the organisation of m chose for
// r. It returns usual if there is no such choice.
func (r row) signatures(m *meeting.Meeting, usual []document.Signature) []document.Signature {
	if r.signers == nil && r.signedAs == "" {
		return usual
	}
	if cmp.Or(r.signedAs, r.name) == "minutes" && m.Wording(entrykey.Signatures).Omit {
		return nil
	}
	if r.signedFor != nil {
		m = r.signedFor(m)
	}
	parties := prose.GridSignatures(usual) // they always sign, whichever other signers are chosen
	return slices.Concat(parties, prose.NewWriter(m).ChosenSignatures(cmp.Or(r.signedAs, r.name), usual[len(parties):]))
}

// signatureCaption returns the lines that identify d above its signatures, so that
// nobody signs a page that could belong to any document. It returns "" if there are
// few enough signatures to share a page with the end of the text.
func signatureCaption(m *meeting.Meeting, d Document) string {
	const rowsKeptWithText = 3
	if len(prose.SignatureRows(d.Signatures)) <= rowsKeptWithText {
		return ""
	}
	f := prose.NewWriter(m)
	occasion := f.FormatDate(prose.MeetingDay(m))
	if organisation := prose.AsClause(prose.OrganisationName(m.Info)); organisation != "" {
		occasion = organisation + ", " + occasion
	}
	textNamesParties := !f.IsVietnamese() || f.HasCustomPhrase("signatures.units")
	if d.Signatures[0].InGrid && !textNamesParties {
		return f.Phrase("signatures.units") + "\n" + occasion
	}
	return f.Localise(lang.Text{"Phần ký của %s", "Signatures to “%s”"}, cmp.Or(d.Heading, d.Name)) + "\n" + occasion
}

func buildMinutes(m *meeting.Meeting) []Document { return []Document{minutes.Minutes(m)} }

// buildBallots reads DraftMark on each call, because a caller may assign it.
func buildBallots(m *meeting.Meeting) []Document { return polling.Ballots(m, DraftMark) }

// The choices of who signs a type of document. The default comes first.
var (
	officersSign = []meeting.Signers{
		meeting.UsualSigners, meeting.ListedSign, meeting.ChairSigns, meeting.SecretarySigns, meeting.HeadSigns,
		meeting.SecretaryAndChairSign, meeting.AllMembersSign,
	}
	tellersSign = []meeting.Signers{
		meeting.UsualSigners, meeting.ListedSign, meeting.HeadTellerSigns, meeting.HeadTellerAndChairSign,
	}
	// A meeting that only holds a ballot may have no separate tellers' report.
	minutesSigners = slices.DeleteFunc(meeting.SignerChoices(), func(s meeting.Signers) bool {
		return s == meeting.HeadTellerSigns
	})
)

// A condition is a test of a meeting that a row refers to.
type condition func(*meeting.Meeting) bool

func always(*meeting.Meeting) bool { return true }

// never marks an extra that few meetings use.
func never(*meeting.Meeting) bool { return false }

func isSigned(m *meeting.Meeting) bool { return !m.Signing.IsZero() }

func awaitsSigning(m *meeting.Meeting) bool { return m.Phase() != meeting.Planned && !isSigned(m) }

// hasEqualVotes reports whether every member has one vote. Otherwise the
// registration list replaces the attendance sheet.
func hasEqualVotes(m *meeting.Meeting) bool { return !m.IsWeighted() }

// countsByHand reports whether the tellers report the totals of some election
// or award, instead of entering each ballot paper.
func countsByHand(m *meeting.Meeting) bool {
	return slices.ContainsFunc(m.Elections, func(e *meeting.Election) bool {
		return e.Rule.Method == meeting.SecretTotals
	})
}
