package text

import (
	"thuky/meeting"
	"thuky/meeting/lang"
)

// Texts about the house style, the organisation's choices for how its documents
// look.
var (
	HouseStyleName = &Command{
		Label: lang.Text{"thể thức văn bản, cách xưng hô", "house style of the documents"},
		Synonyms: lang.Text{
			"đồng chí, ông bà, thầy cô, Đảng, chi bộ, quốc hiệu, địa danh",
			"form of address, honorific, masthead, Party, town",
		},
		Parts: []Part{
			part("đầu trang và chân trang của văn bản", "page header and footer", PageHeaderField),
			part("nêu tên người vắng hay không",
				"list absentees by name or number, name the absent, or only count them",
				AbsenteesField),
			part("trụ sở chính và mã số doanh nghiệp", "company's registered office and number",
				CompanyHeadOfficeField),
		},
	}
	SignersName = &Command{
		Label:    lang.Text{"ai ký từng văn bản", "who signs each document"},
		Synonyms: lang.Text{"chữ ký, tất cả cùng ký, không ai ký", "signers, signatories, signature blocks"},
	}
	HouseStyleKept = lang.Text{"Lần họp sau dùng lại các lựa chọn này.", "The next meeting keeps these choices."}

	SignersHint = lang.Text{
		"Muốn đổi chức danh, thêm người ký hoặc không ai ký, hãy chọn “tự ghi”.",
		"For other titles, more signers or none, choose “your own list”.",
	}
	SignerList     = lang.Text{"Những người ký", "Signers"}
	SignerListHint = lang.Text{
		"Mỗi dòng một người: chức danh | họ tên (nếu có). Để trống: không ai ký.",
		"One per line: title | name. The name is optional. If the list is empty, nobody signs.",
	}

	FormOfAddress = lang.Text{"Cách xưng hô", "Form of address"}
	GenderedHint  = lang.Text{
		"Theo ông/bà, thầy/cô đã ghi cho từng người; ai chưa ghi thì giữ nguyên.",
		"Converts the honorifics that show a gender. Others stay as entered.",
	}
	Masthead      = lang.Text{"Thể thức", "Masthead"}
	PlaceDateLine = lang.Text{"Dòng địa danh, ngày", "Place and date line"}
	PlaceDateHint = lang.Text{"Ở phần đầu của biên bản.", "At the top of the minutes."}
	TownHint      = lang.Text{"Như Hà Nội; in trước ngày của văn bản.", "Printed before the date of a document."}

	ProposalDetailsName = &Command{
		Label: lang.Text{
			"Tờ trình: căn cứ, kính gửi ai, ai đứng tên",
			"proposal: addressee, legal basis, signer",
		},
	}
	MissingAddressee  = lang.Text{"Tờ trình chưa ghi kính gửi ai", "the proposal has no addressee"}
	MissingLegalBasis = lang.Text{"Tờ trình chưa có căn cứ", "the proposal cites no legal basis"}
	MissingSigner     = lang.Text{"Tờ trình chưa có tên người ký", "the proposal names no signer"}

	LegalBasis     = lang.Text{"Căn cứ của Tờ trình", "Legal basis of the proposal"}
	LegalBasisHint = lang.Text{
		"Mỗi dòng một luật, nghị định, quy chế. Để trống: không dẫn văn bản nào.",
		"Optional. One law or regulation per line.",
	}
	Decider     = lang.Text{"Để trình lên", "For a decision by"}
	DeciderHint = lang.Text{
		"Như Bộ trưởng, nếu nơi kính gửi chỉ xem xét rồi trình tiếp.",
		"Such as the Minister, if the addressee only advises.",
	}
)

// FormsOfAddress holds the name of each form of address.
var FormsOfAddress = map[meeting.FormOfAddress]lang.Text{
	meeting.AsEntered:   {"như đã nhập", "as entered"},
	meeting.Civil:       lang.Same("ông, bà"),
	meeting.Comrades:    lang.Same("đồng chí"),
	meeting.Teachers:    lang.Same("thầy, cô"),
	meeting.NoHonorific: {"chỉ họ tên", "names only"},
}

// HonorificsTaken reports the honorifics that were taken from the secretary's own words.
var HonorificsTaken = lang.Text{"Đã ghi xưng hô như bạn viết: %s.", "Honorifics recorded as you wrote them: %s."}

// Mastheads holds the name of each official header that a document can have.
var Mastheads = map[meeting.Masthead]lang.Text{
	meeting.StateMasthead: {"Nhà nước", "State"},
	meeting.PartyMasthead: {"Đảng", "Party"},
	meeting.PlainMasthead: {"đơn giản, không quốc hiệu", "plain"},
}

// PlaceDateChoices holds the names for minutes with and without a line for the
// place and date.
var PlaceDateChoices = map[bool]lang.Text{false: {"không in", "left out"}, true: {"có in", "printed"}}

// SignerChoices holds the label of each possible set of signers.
var SignerChoices = map[meeting.Signers]lang.Text{
	meeting.UsualSigners:           {"theo thông lệ", "as usual"},
	meeting.ChairSigns:             {"chủ trì", "the chair"},
	meeting.SecretarySigns:         {"thư ký", "the secretary"},
	meeting.HeadSigns:              {"người đứng đầu", "the head or named signer"},
	meeting.SecretaryAndChairSign:  {"thư ký và chủ trì", "secretary and chair"},
	meeting.HeadTellerSigns:        {"Tổ trưởng kiểm phiếu", "the head teller"},
	meeting.HeadTellerAndChairSign: {"Tổ trưởng kiểm phiếu và chủ trì", "head teller and chair"},
	meeting.AllMembersSign:         {"tất cả đơn vị dự họp", "all members who attended"},
	meeting.ListedSign:             {"tự ghi, hoặc không ai ký", "your own list, or nobody"},
}

// Texts about the letterheads and signatures of documents.
var (
	MinutesNumber     = lang.Text{"Số biên bản", "Minutes number"}
	MinutesNumberHint = lang.Text{
		"Để trống: chừa chỗ ghi tay. Gõ - nếu không có số.",
		"Leave it empty to fill in by hand, or type - for no number.",
	}
	ProposalNo       = lang.Text{"Số Tờ trình", "Proposal number"}
	ProposalDate     = lang.Text{"Ngày Tờ trình", "Proposal date"}
	ProposalDateHint = lang.Text{
		"Như %s; để trống thì ghi tay khi ký.", "Such as %s. Leave it empty to fill in by hand.",
	}
	ProposalSubject = lang.Text{"Trích yếu Tờ trình", "Proposal subject"}
	ProposalHint    = lang.Text{
		"Để trống: “Về việc đề nghị tặng …” theo kết quả.", "Leave it empty to use the result.",
	}
	Addressee     = lang.Text{"Tờ trình kính gửi", "Proposal addressed to"}
	AddresseeHint = lang.Text{
		"Như Hội đồng Thi đua - Khen thưởng Ngành Tư pháp.", "The organisation that will decide on it.",
	}
	SignsBy     = lang.Text{"Quyền hạn ký", "Signs on behalf of"}
	SignsByHint = lang.Text{
		"TM., KT., TL., TUQ. hoặc Q.; có thể ghi cả chức danh sau đó.",
		"Printed above the signer's position, such as For the Board.",
	}
	Signatory     = lang.Text{"Chức vụ người ký", "Signer's position"}
	SignatoryHint = lang.Text{
		"Tờ trình, Danh sách đề nghị. Để trống: %s.", "For the proposal and its list. Default: %s.",
	}
	Signer     = lang.Text{"Họ tên người ký", "Signer's name"}
	SignerHint = lang.Text{
		"Để trống: chừa chỗ ghi tay, trừ khi đã biết người đứng đầu năm nay.",
		"Default: this year's leader if known, or a gap to fill in by hand.",
	}
	NoticeNo       = lang.Text{"Số thông báo", "Notice number"}
	NoticeDate     = lang.Text{"Ngày thông báo", "Notice date"}
	NoticeDateHint = lang.Text{"Như %s; để trống: ngày họp.", "Such as %s. Default: the day of the meeting."}
	Initials       = lang.Text{"Tên cơ quan viết tắt", "Organisation's initials"}
	InitialsHint   = lang.Text{
		"Như SNV, cho ký hiệu TB-SNV và BB-SNV.", "Such as SNV, for the references TB-SNV and BB-SNV.",
	}
	NoticeSignerHint = lang.Text{
		"Để trống cả ba dòng người ký: người chủ trì ký.",
		"If you leave all three signer fields empty, the chair signs.",
	}
	LetterheadAmend = lang.Text{
		"đính chính phần đầu, nơi nhận, người ký của văn bản", "correct the letterhead, recipients and signatures",
	}
	PhrasesAmend = lang.Text{"đính chính câu chữ của văn bản", "correct the wording of documents"}
)

// Texts for the organisation's own page header and footer.
var (
	PageHeader   = lang.Text{"Đầu trang", "Page header"}
	PageFooter   = lang.Text{"Chân trang", "Page footer"}
	PageTextHint = lang.Text{
		"Như địa chỉ, mã số. In trên mọi trang, trừ phiếu, thẻ biểu quyết và biển tên.",
		"Such as an address or charity number. Not printed on ballot papers, voting cards or name plates.",
	}
)

// Texts for the details that identify a company in its minutes.
var (
	CompanyName       = lang.Text{"trụ sở chính và mã số doanh nghiệp", "company's registered office and number"}
	CompanyHeadOffice = lang.Text{"Trụ sở chính", "Registered office"}
	CompanyCode       = lang.Text{"Mã số doanh nghiệp", "Company number"}
	MissingCompany    = lang.Text{"chưa ghi trụ sở chính, mã số doanh nghiệp", "no registered office or company number"}
)

// These texts show who is proposed to submit and sign a document.
var (
	Submitter     = lang.Text{"Cơ quan trình", "Submitted by"}
	SubmitterHint = lang.Text{
		"Để trống: Hội đồng tự trình.", "If you leave it empty, the council submits the proposal.",
	}

	ProposedSignerHint    = lang.Text{"Để trống: %s.", "Default: %s."}
	ProposedAuthorityHint = lang.Text{
		"Để trống: %s. Gõ - để bỏ dòng này.", "Default: %s. Type - to leave the line out.",
	}
)

// GroupRoleLabel labels the role of the group of attendees on a line of the form.
var GroupRoleLabel = lang.Text{"Nhóm ở dòng %d", "Group on line %d"}

// GroupRoles holds the label for each role of a group of attendees.
var GroupRoles = map[meeting.GroupRole]lang.Text{
	meeting.OwnGroup:     {"chỉ gồm người được xếp vào nhóm", "only the people you put in it"},
	meeting.GuestsGroup:  {"gồm cả khách chưa xếp nhóm", "also the guests who are in no group"},
	meeting.ExcusedGroup: {"là người vắng có lý do", "those who sent apologies"},
	meeting.AbsentGroup:  {"là người vắng không lý do", "those absent without an apology"},
	meeting.AwayGroup:    {"là mọi người vắng", "everybody who is absent"},
}

// Texts about the changes that tidying proposes once the capitals and full stops are right.
var (
	TidyRestName = lang.Text{"soát xưng hô, dấu cách, gạch đầu dòng", "tidy spaces and bullets"}
	TidyRestLeft = lang.Text{
		"Đã sửa; Ctrl+Z để hoàn tác. Soát lần nữa để xem xưng hô, dấu cách, gạch đầu dòng.",
		"Tidied; Ctrl+Z undoes it. Tidy again to check spaces and bullets.",
	}
)
