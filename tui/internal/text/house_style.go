package text

import (
	"thuky/meeting"
	"thuky/meeting/lang"
)

// Texts about the house style, the organisation's choices for how its documents
// look.
var (
	HouseStyleName = lang.Text{"thể thức văn bản, cách xưng hô", "house style of the documents"}
	SignersName    = lang.Text{"ai ký từng văn bản", "who signs each document"}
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

	ProposalDetailsName = lang.Text{
		"Tờ trình: căn cứ, kính gửi ai, ai đứng tên", "proposal: addressee, legal basis, signer",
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
