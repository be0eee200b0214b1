package text

import "thuky/meeting/lang"

// OthersStillTyping warns, before signing, of text that other computers have not recorded.
var OthersStillTyping = lang.Text{
	"! Máy %s còn chữ đang gõ dở, chưa có trong biên bản. Hãy nhờ người ở máy đó nhấn Esc rồi mới ký.",
	"! Text that is being typed on %s is not in the minutes yet. Ask its typist to press Esc before you sign.",
}
