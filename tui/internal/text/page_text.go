package text

import "thuky/meeting/lang"

// Texts for the organisation's own page header and footer.
var (
	PageTextName = lang.Text{"đầu trang và chân trang của văn bản", "page header and footer"}
	PageHeader   = lang.Text{"Đầu trang", "Page header"}
	PageFooter   = lang.Text{"Chân trang", "Page footer"}
	PageTextHint = lang.Text{
		"Như địa chỉ, mã số. In trên mọi trang, trừ phiếu, thẻ biểu quyết và biển tên.",
		"Such as an address or charity number. Not printed on ballot papers, voting cards or name plates.",
	}
)
