package meeting

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"path"
	"slices"
	"strings"
	"time"

	"thuky/meeting/lang"
)

// The limits of attachments.
const (
	MaxFileSize        = 256 << 20 // bytes of one file
	MaxFilePages       = 2000
	MaxAttachmentsSize = 750 << 20 // bytes of all the files of a meeting
	MaxExtension       = 10        // letters and digits after the dot
)

// A File identifies the bytes of an attachment, which are stored outside the record.
type File struct {
	Sum       string `json:"sum"`                 // SHA-256, as 64 hexadecimal digits
	Extension string `json:"extension,omitempty"` // in lower case, with its dot
	Size      int64  `json:"size"`                // in bytes; 0 for the scan of a [SignedCopyKept]
	Pages     int    `json:"pages,omitempty"`     // 0 if it has none, or they were not counted
	// Portrait has a digit for each page: 1 if it is taller than wide, and otherwise 0.
	// It is empty if no page is.
	Portrait string `json:"portrait,omitempty"`
	// HidesLayers is true for a PDF that may hide some of its content. Binding would print that content.
	HidesLayers bool `json:"hides_layers,omitempty"`
}

// IsPicture reports whether f is a picture, which counts as one page.
func (f File) IsPicture() bool {
	return slices.Contains([]string{".jpg", ".jpeg", ".png", ".gif", ".bmp", ".webp"}, f.Extension)
}

// HasPages reports whether f is a PDF or a picture. Only those can be shown and bound.
func (f File) HasPages() bool { return f.Extension == ".pdf" || f.IsPicture() }

// IsSameAs reports whether f and other are stored as one file. The same bytes with another extension are not.
func (f File) IsSameAs(other File) bool { return f.Sum == other.Sum && f.Extension == other.Extension }

// IsPortrait reports whether the page with the given index is taller than wide.
func (f File) IsPortrait(page int) bool { return page < len(f.Portrait) && f.Portrait[page] == '1' }

// IsFileExtension reports whether s may be a [File.Extension].
func IsFileExtension(s string) bool {
	letters, hasDot := strings.CutPrefix(s, ".")
	isPlain := strings.Trim(letters, "abcdefghijklmnopqrstuvwxyz0123456789") == ""
	isShort := letters != "" && len(letters) <= MaxExtension
	return s == "" || (hasDot && isPlain && isShort)
}

// check makes sure that the file's name, which its hash and extension make up, cannot leave a folder.
func (f File) check() error {
	hasShapes := len(f.Portrait) == f.Pages && strings.Trim(f.Portrait, "01") == ""
	return firstError(
		checkSum(f.Sum),
		refuseIf(!IsFileExtension(f.Extension), ErrRange, f.Extension),
		refuseIf(f.Size < 1 || f.Size > MaxFileSize, ErrRange, f.Size),
		refuseIf(f.Pages < 0 || f.Pages > MaxFilePages, ErrRange, f.Pages),
		refuseIf(f.Portrait != "" && !hasShapes, ErrRange, f.Portrait),
	)
}

// checkSum returns ErrRange unless sum is a SHA-256 hash in lower-case hexadecimal.
func checkSum(sum string) error {
	raw, err := hex.DecodeString(sum)
	return refuseIf(err != nil || len(raw) != sha256.Size || sum != strings.ToLower(sum), ErrRange, sum)
}

// An Owner is the thing to which an attachment belongs. Exactly one field is set.
type Owner struct {
	Item    ID `json:"item,omitempty"`
	Unit    ID `json:"unit,omitempty"`
	Nominee ID `json:"nominee,omitempty"` // a nominee who is not a member
	// Document names the document of which the attachment is the signed copy. It is a type, such
	// as "minutes", or "count/ID" for the tellers' report on the election or motion with that ID.
	Document string `json:"document,omitempty"`
}

// The values of [Owner.Document] that the rules refer to.
const (
	MinutesDocument      = "minutes"
	ConfidentialDocument = "confidential"
)

// An Attachment is an unchanged file that belongs to an item, a member, a nominee or a document.
type Attachment struct {
	ID ID `json:"id"`
	Owner
	Title string `json:"name"`
	File  File   `json:"file"`
}

func (a Attachment) id() ID { return a.ID }

// FileAttached adds an attachment after all the others. Its bytes must be stored first.
type FileAttached struct {
	Attachment
	Joined bool `json:"joined,omitempty"` // it is undone with the previous event, as the files of a folder are
}

// AttachmentChanged gives an attachment another title, owner or file.
type AttachmentChanged struct{ Attachment }

// AttachmentMoved moves an attachment in front of another, or to the end if Before is empty.
type AttachmentMoved struct {
	Of     ID `json:"of"`
	Before ID `json:"before"`
}

// AttachmentRemoved removes an attachment.
type AttachmentRemoved struct {
	Of ID `json:"of"`
}

var (
	_ = registerEvent[FileAttached]()
	_ = registerEvent[AttachmentChanged]()
	_ = registerEvent[AttachmentMoved]()
	_ = registerEvent[AttachmentRemoved]()
)

var errAttachmentsTooLarge = newUserError("the attachments are too large", lang.Text{
	"Các tệp đính kèm của một hội nghị không được quá %v MiB. Hãy bỏ bớt tệp hoặc dùng tệp nhỏ hơn.",
	"A meeting's attachments may have at most %v MiB. Remove one, or use smaller files.",
})

// ConcernsAttachment reports whether b adds, changes, moves or removes an attachment.
func ConcernsAttachment(b Body) bool {
	switch b.(type) {
	case FileAttached, AttachmentChanged, AttachmentMoved, AttachmentRemoved:
		return true
	}
	return false
}

// MayHaveAttachments reports whether any of the events attaches a file. It is much quicker than [Fold].
func MayHaveAttachments(events []Event) bool {
	return slices.ContainsFunc(events, func(e Event) bool {
		return strings.HasPrefix(e.Kind, FileAttached{}.Kind()) || strings.HasPrefix(e.Kind, SignedCopyKept{}.Kind())
	})
}

// Kind returns the name and version of the event in the record.
func (FileAttached) Kind() string { return "file-attached/1" }

func (b FileAttached) check(m *Meeting, _ time.Time) error {
	return firstError(m.checkNewID(b.ID), b.checkForm(), m.checkOwner(b.Owner), m.checkRoomFor(b.Attachment))
}

// checkCanApplyOnLoad accepts any owner, because a correction may have struck it.
func (b FileAttached) checkCanApplyOnLoad(m *Meeting) error {
	return firstError(m.checkNewID(b.ID), b.checkForm())
}

func (b FileAttached) apply(m *Meeting, _ Event) {
	m.Attachments = append(slices.Clip(m.Attachments), b.Attachment)
}

func (b FileAttached) isUndoneWithPreviousEvent() bool { return b.Joined }

// Kind returns the name and version of the event in the record.
func (AttachmentChanged) Kind() string { return "attachment-changed/1" }

func (b AttachmentChanged) check(m *Meeting, _ time.Time) error {
	if err := b.checkCanApplyOnLoad(m); err != nil {
		return err
	}
	old := findByID(m.Attachments, b.ID)
	if b.Owner != old.Owner {
		return firstError(m.checkOwner(b.Owner), m.checkRoomFor(b.Attachment))
	}
	return firstError(refuseIf(b.Attachment == old, ErrNoChange), m.checkRoomFor(b.Attachment))
}

func (b AttachmentChanged) checkCanApplyOnLoad(m *Meeting) error {
	old, err := requireByID(m.Attachments, b.ID)
	if b.File == old.File { // the scan of a SignedCopyKept has no size
		return firstError(err, b.Owner.checkForm(), checkNotBlank(b.Title))
	}
	return firstError(err, b.checkForm())
}

func (b AttachmentChanged) apply(m *Meeting, _ Event) {
	m.Attachments = slices.Clone(m.Attachments)
	*pointerByID(m.Attachments, b.ID) = b.Attachment
}

// Kind returns the name and version of the event in the record.
func (AttachmentMoved) Kind() string { return "attachment-moved/1" }

func (b AttachmentMoved) check(m *Meeting, _ time.Time) error {
	return checkMove(m.Attachments, b.Of, b.Before)
}

func (b AttachmentMoved) apply(m *Meeting, _ Event) {
	m.Attachments = moveBefore(slices.Clone(m.Attachments), b.Of, b.Before)
}

// Kind returns the name and version of the event in the record.
func (AttachmentRemoved) Kind() string { return "attachment-removed/1" }

func (b AttachmentRemoved) check(m *Meeting, _ time.Time) error {
	return errorOf(requireByID(m.Attachments, b.Of))
}

func (b AttachmentRemoved) apply(m *Meeting, _ Event) {
	m.Attachments = removeByID(slices.Clone(m.Attachments), b.Of)
}

// checkForm returns an error if a is malformed, whatever the state of the meeting.
func (a Attachment) checkForm() error {
	return firstError(a.Owner.checkForm(), checkNotBlank(a.Title), a.File.check())
}

func (o Owner) checkForm() error {
	fields := []string{string(o.Item), string(o.Unit), string(o.Nominee), o.Document}
	return refuseIf(countFunc(fields, func(s string) bool { return s != "" }) != 1, ErrUnknown, ID(o.Document))
}

// checkOwner returns ErrUnknown if m lacks the owner o. A correction may still strike an owner.
func (m *Meeting) checkOwner(o Owner) error {
	return refuseIf(!m.HasOwner(o) && !m.history.isRevising, ErrUnknown, o.Item+o.Unit+o.Nominee+ID(o.Document))
}

// checkRoomFor returns an error if the attachments would be too large with a, which may replace one.
func (m *Meeting) checkRoomFor(a Attachment) error {
	total := a.File.Size
	for _, other := range m.Attachments {
		if other.ID != a.ID {
			total += other.File.Size
		}
	}
	return refuseIf(total > MaxAttachmentsSize, errAttachmentsTooLarge, MaxAttachmentsSize>>20)
}

// HasOwner reports whether o exists. An attachment outlasts its owner, so that the secretary can
// give it another. Until then it is neither shown nor exported.
func (m *Meeting) HasOwner(o Owner) bool {
	if _, vote, isCount := strings.Cut(o.Document, "/"); isCount {
		return m.Election(ID(vote)) != nil || m.Round(ID(vote)) != nil
	}

	_, nominee := m.FindNominee(o.Nominee)
	return o.Document != "" || m.Item(o.Item) != nil || m.Unit(o.Unit) != nil || nominee != nil
}

// FindNominee returns the nominee with the given ID and their election or award, or nil and nil.
func (m *Meeting) FindNominee(id ID) (*Election, *Nominee) {
	for _, t := range m.Elections {
		if n := findByID(t.Nominees, id); n != nil {
			return t, n
		}
	}
	return nil, nil
}

// Attachment returns the attachment with the given ID, and reports whether there is one.
func (m *Meeting) Attachment(id ID) (Attachment, bool) {
	a := findByID(m.Attachments, id)
	return a, a.ID != ""
}

// AttachmentsOf returns the attachments that belong to o, in order.
func (m *Meeting) AttachmentsOf(o Owner) []Attachment {
	return filter(m.Attachments, func(a Attachment) bool { return a.Owner == o })
}

// OwnerOf returns the owner of the attachments of a candidate.
func OwnerOf(c Candidate) Owner {
	if c.Unit != "" {
		return Owner{Unit: c.Unit}
	}
	return Owner{Nominee: c.ID}
}

// MembersWithoutAttachment returns the members who own no attachment. It returns nil if no member
// owns one, because the meeting then expects none.
func (m *Meeting) MembersWithoutAttachment() []*Unit {
	owns := map[ID]bool{}
	for _, a := range m.Attachments {
		if m.Unit(a.Unit) != nil {
			owns[a.Unit] = true
		}
	}
	return filter(m.Units, func(u *Unit) bool { return len(owns) > 0 && !owns[u.ID] })
}

// signedScanID is the ID of the attachment that stands for a [SignedCopyKept].
const signedScanID ID = "signed-scan"

// asAttachment returns the scan as the signed copy of the minutes.
func (b SignedCopyKept) asAttachment() Attachment {
	a := Attachment{ID: signedScanID, Document: MinutesDocument, Title: b.File, File: File{Sum: b.Sum}}
	if extension := strings.ToLower(path.Ext(b.File)); IsFileExtension(extension) {
		a.File.Extension = extension
	}
	return a
}

// collectConfidentialAttachments adds to s the attachments that the public must not see. It needs the
// confidential items and elections.
func (s Secrets) collectConfidentialAttachments() {
	for _, a := range s.m.Attachments {
		s.markSecretIf(a.ID, s.HidesAttachmentsOf(a.Owner) || (a.Document != "" && s.mayHaveGrownSince(a)))
	}
}

// HidesAttachmentsOf reports whether the attachments of o are confidential. Those of an owner that is
// gone are, because it may have been.
func (s Secrets) HidesAttachmentsOf(o Owner) bool {
	if s.m == nil {
		return false
	}
	if t, n := s.m.FindNominee(o.Nominee); n != nil {
		hasStood := slices.ContainsFunc(s.m.Rounds, func(r *Round) bool { return indexByID(r.Candidates, n.ID) >= 0 })
		return s.ids[t.ID] || (s.mentioned[n.ID] && !hasStood)
	}
	if o.Unit != "" && s.standsOnlyInSecret(o.Unit) {
		return true
	}
	_, vote, _ := strings.Cut(o.Document, "/")
	isSecretDocument := o.Document == ConfidentialDocument || s.ids[ID(vote)]
	return s.HasItem(o.Item) || isSecretDocument || !s.m.HasOwner(o)
}

// standsOnlyInSecret reports whether the member is nominated, and only in confidential elections.
func (s Secrets) standsOnlyInSecret(member ID) bool {
	elections := filter(s.m.Elections, func(t *Election) bool {
		return slices.ContainsFunc(t.Nominees, func(n *Nominee) bool { return n.Unit == member })
	})
	return len(elections) > 0 && len(withoutSecrets(s, elections)) == 0
}

// mayHaveGrownSince reports whether any text may have become confidential after the file of a was first
// attached. A signed copy may then still have that text.
func (s Secrets) mayHaveGrownSince(a Attachment) bool {
	done, trail := s.m.history.done, s.m.history.trail
	at := slices.IndexFunc(done, func(step Step) bool {
		attached, _ := step.Body.(FileAttached)
		changed, _ := step.Body.(AttachmentChanged)
		return attached.File == a.File || changed.File == a.File
	})
	if at < 0 {
		return false
	}

	later := trail[min(done[at].Event.Seq, uint64(len(trail))):] // only the trail has the edits of the minutes
	return slices.ContainsFunc(done[at:], mayMakeConfidential) || slices.ContainsFunc(later, s.editsConfidentialText)
}

// mayMakeConfidential reports whether a step makes an item confidential, or may put something under one.
func mayMakeConfidential(step Step) bool {
	switch b := step.Body.(type) {
	case ConfidentialitySet:
		return b.Confidential
	case ItemMoved, ItemChanged, ItemInserted, OutlineSet, BusinessPlaced, Revised:
		return true
	}
	return false
}

// editsConfidentialText reports whether a step types or moves a passage of the minutes into a confidential item.
// A change to the headings counts too, because it may put a whole item under one.
func (s Secrets) editsConfidentialText(step Step) bool {
	edit, _ := step.Body.(MinutesEdited)
	types := func(e EntryEdit) bool { return s.hidesAnyTextOfEntry(e.Key) }
	moves := func(o SectionOrder) bool { return s.HasItem(o.Section.AgendaItemID()) }
	return slices.ContainsFunc(edit.Entries, types) || slices.ContainsFunc(edit.Orders, moves) || len(edit.Headings) > 0
}

// A StoredFile is a file that has been copied for attaching, or else the reason why it was refused.
type StoredFile struct {
	File       File
	Title      string // from the file's name
	LacksFonts bool   // some of its letters will be blank when it is shown
	Err        error
}

// AttachmentFor returns the attachment of m that has the stored file and belongs to o, or to anybody if o
// is zero. If there is none, it returns a new attachment without an ID. An empty title means that of the file.
func (m *Meeting) AttachmentFor(stored StoredFile, o Owner, title string) (a Attachment, isKnown bool) {
	for _, a := range m.Attachments {
		if a.File.IsSameAs(stored.File) && (o == Owner{} || a.Owner == o) {
			return a, true
		}
	}
	return Attachment{Owner: o, Title: cmp.Or(title, stored.Title), File: stored.File}, false
}
