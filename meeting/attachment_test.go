package meeting

import (
	"slices"
	"strings"
	"testing"
)

func sampleFile(digits string) File {
	return File{Sum: strings.Repeat(digits, 32), Extension: ".pdf", Size: 2048, Pages: 2, Portrait: "10"}
}

func attached(id ID, o Owner) FileAttached {
	return FileAttached{
		Attachment: Attachment{ID: id, Owner: o, Title: "Tài liệu " + string(id), File: sampleFile("0f")},
	}
}

func init() {
	goldenRecords["every-attachment"] = func(r *harness) {
		signed := attached("a4", Owner{Document: MinutesDocument})
		joined := attached("a2", Owner{Unit: r.attachToItem().Units[0].ID})
		joined.Joined = true
		layered := attached("a5", Owner{Document: "count/flag"})
		layered.File.HidesLayers = true
		r.do(joined, ItemBegun{"i1"}, Nominated{"flag", NewNominee{ID: "n1", Name: "Lê Thị Mẫu"}},
			attached("a3", Owner{Nominee: "n1"}), Closed{}, signed, AttachmentMoved{"a3", "a1"},
			AttachmentChanged{Attachment{"a1", Owner{Item: "i2"}, "Báo cáo", sampleFile("1e")}},
			AttachmentRemoved{"a2"}, layered)
	}

	minutes := Owner{Document: MinutesDocument}
	sampleBodies = append(sampleBodies,
		func(*harness) Body { return attached("a9", minutes) },
		func(*harness) Body { return AttachmentChanged{attached("a9", minutes).Attachment} },
		func(*harness) Body { return AttachmentMoved{Of: "a9"} },
		func(*harness) Body { return AttachmentRemoved{"a9"} })
	outcomeTable = append(outcomeTable,
		"file-attached/1 +   + finishing adjourned",
		"attachment-changed/1 Unknown   Unknown finishing adjourned",
		"attachment-moved/1 Unknown   Unknown finishing adjourned",
		"attachment-removed/1 Unknown   Unknown finishing adjourned")

	some := func(d generator) ID { return d.pickID(idsOf(d.r.m.Attachments)) }
	draw := func(d generator, id ID) Attachment {
		return Attachment{ID: id, Owner: Owner{Item: d.item()}, Title: d.text(), File: sampleFile("0f")}
	}
	randomBodies["file-attached/1"] = func(d generator) Body { return FileAttached{Attachment: draw(d, d.r.newID())} }
	randomBodies["attachment-changed/1"] = func(d generator) Body { return AttachmentChanged{draw(d, some(d))} }
	randomBodies["attachment-moved/1"] = func(d generator) Body { return AttachmentMoved{some(d), some(d)} }
	randomBodies["attachment-removed/1"] = func(d generator) Body { return AttachmentRemoved{some(d)} }
}

// attachToItem creates a meeting whose first item has the attachment a1.
func (r *harness) attachToItem() *Meeting {
	r.do(Created{defaultSetup()}, attached("a1", Owner{Item: "i1"}))
	return r.m
}

func attachmentIDs(m *Meeting) (ids []ID) {
	for _, a := range m.Attachments {
		ids = append(ids, a.ID)
	}
	return ids
}

func wantAttachments(t *testing.T, m *Meeting, want ...ID) {
	t.Helper()
	if got := attachmentIDs(m); !slices.Equal(got, want) {
		t.Errorf("the attachments are %v, want %v", got, want)
	}
}

func TestFileAttached_RefusesNameThatCouldLeaveItsFolder(t *testing.T) {
	r := newHarness(t)
	r.attachToItem()
	for _, spoil := range []func(*File){
		func(f *File) { f.Sum = "../" + f.Sum[3:] },
		func(f *File) { f.Extension = "/../a" },
		func(f *File) { f.Extension = `.a\b` },
		func(f *File) { f.Extension = ".a:b" },
		func(f *File) { f.Extension = "." },
		func(f *File) { f.Size = MaxFileSize + 1 },
		func(f *File) { f.Pages, f.Portrait = MaxFilePages+1, "" },
		func(f *File) { f.Portrait = "1" },
	} {
		b := attached("a2", Owner{Item: "i1"})
		spoil(&b.File)
		r.wantRefusal(b, ErrRange)
	}
}

func TestFileAttached_NeedsOneExistingOwner(t *testing.T) {
	r := newHarness(t)
	r.attachToItem()
	for _, o := range []Owner{
		{}, {Item: "gone"}, {Nominee: "gone"}, {Document: "count/gone"}, {Item: "i1", Document: MinutesDocument},
	} {
		r.wantRefusal(attached("a2", o), ErrUnknown)
	}
}

func TestFileAttached_LimitsSizeOfMeeting(t *testing.T) {
	r := newHarness(t)
	r.attachToItem()
	large := func(id ID) FileAttached {
		b := attached(id, Owner{Item: "i1"})
		b.File.Size = MaxFileSize
		return b
	}
	r.do(large("a2"), large("a3"))
	r.wantRefusal(large("a4"), errAttachmentsTooLarge)
	r.do(AttachmentRemoved{"a2"}, large("a4"))
}

func TestAttachments_CanBeUndoneAfterSigning(t *testing.T) {
	r := newHarness(t)
	r.attachToItem()
	second := attached("a3", Owner{Item: "i1"})
	second.Joined = true
	r.do(ItemBegun{"i1"}, Closed{Draft: true}, MinutesSigned{true}, attached("a2", Owner{Item: "i1"}), second)
	r.undo()
	wantAttachments(t, r.m, "a1")
}

func TestAttachments_FollowMovedAndReimportedItem(t *testing.T) {
	r := newHarness(t)
	m := r.attachToItem()
	r.do(ItemMoved{Item: "i1"})
	r.do(AgendaPlanned{Items: []NewItem{m.Item("i2").NewItem, m.Item("i1").NewItem}})
	if own := r.m.AttachmentsOf(Owner{Item: "i1"}); len(own) != 1 || !r.m.HasOwner(own[0].Owner) {
		t.Errorf("the item has %+v", own)
	}

	r.do(ItemRemoved{"i1"})
	wantAttachments(t, r.m, "a1")
	if r.m.HasOwner(r.m.Attachments[0].Owner) {
		t.Error("the removed item still owns its attachment")
	}
}

func TestPublic_HidesAttachmentsOfConfidentialOwners(t *testing.T) {
	r := newHarness(t)
	m := r.attachToItem()
	nominated, other := m.Units[0].ID, m.Units[1].ID
	r.do(attached("earlier", Owner{Document: MinutesDocument}), ConfidentialitySet{Item: "i1", Confidential: true},
		ItemBegun{"i1"}, Nominated{"flag", NewNominee{ID: "n1", Name: "Lê Thị Mẫu"}},
		Nominated{"flag", NewNominee{ID: "n2", Unit: nominated}},
		attached("nominee", Owner{Nominee: "n1"}), attached("nominated", Owner{Unit: nominated}),
		attached("closed", Owner{Document: ConfidentialDocument}), attached("count", Owner{Document: "count/flag"}),
		attached("member", Owner{Unit: other}), attached("item", Owner{Item: "i2"}))
	later := attached("later", Owner{Document: MinutesDocument})
	later.File = sampleFile("1e")
	r.do(later)

	wantAttachments(t, r.m.Public(), "member", "item", "later")
	if !slices.Contains(r.m.ConfidentialTexts(), "Tài liệu a1") {
		t.Errorf("the title is not among %q", r.m.ConfidentialTexts())
	}
}

func TestPublic_HidesSignedCopyWhoseTextMayHaveBecomeConfidential(t *testing.T) {
	public, secret := TypedTextKey("t1"), TypedTextKey("t2")
	reword := func(key EntryKey) Body {
		return MinutesEdited{Entries: []EntryEdit{{Key: key, Lines: []string{"Ông Mẫu bị ốm."}}}}
	}
	move := MinutesEdited{Orders: []SectionOrder{{Section: ItemSection("i2"), Keys: []EntryKey{secret, public}}}}

	for name, c := range map[string]struct {
		change Body
		want   []ID
	}{
		"paragraph moved":          {change: move},
		"sentence pasted":          {change: reword(secret)},
		"item moved":               {change: ItemMoved{Item: "i1", Before: "i3"}},
		"public text reworded":     {change: reword(public), want: []ID{"scan"}},
		"minutes marked as signed": {change: MinutesSigned{true}, want: []ID{"scan"}},
	} {
		t.Run(name, func(t *testing.T) {
			r := newHarness(t)
			r.do(Created{defaultSetup()}, ConfidentialitySet{Item: "i2", Confidential: true}, ItemBegun{"i1"},
				writeText("t1", ItemSection("i1"), "Mái dột."), writeText("t2", ItemSection("i2"), "Nhân sự."),
				Closed{Draft: true}, attached("scan", Owner{Document: MinutesDocument}), c.change)
			wantAttachments(t, r.m.Public(), c.want...)
		})
	}
}

func TestItemRemoved_RefusesConfidentialItemWithAttachment(t *testing.T) {
	r := newHarness(t)
	r.attachToItem()
	r.do(ConfidentialitySet{Item: "i1", Confidential: true})
	r.wantRefusal(ItemRemoved{"i1"}, ErrConfidential)
}

func TestSignedCopyKept_BecomesAttachmentOfMinutes(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()}, ItemBegun{"i1"}, Closed{},
		SignedCopyKept{"old.png", strings.Repeat("1e", 32)}, SignedCopyKept{"scan.PDF", strings.Repeat("0f", 32)})
	copies := r.m.AttachmentsOf(Owner{Document: MinutesDocument})
	if len(copies) != 1 || copies[0].File != (File{Sum: strings.Repeat("0f", 32), Extension: ".pdf"}) {
		t.Fatalf("the signed copies are %+v", copies)
	}

	copies[0].Title = "Bản đã ký"
	r.do(AttachmentChanged{copies[0]})
}
