package text

import "thuky/meeting/lang"

// ChecksHidden explains why a list of checkboxes has no labels.
var ChecksHidden = lang.Text{
	"Đã ẩn vì cả phòng đang nhìn. Muốn hiện, nhấn →.", "Hidden, because the room can see it. To show it, press →.",
}
