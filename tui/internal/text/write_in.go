package text

import "thuky/meeting/lang"

// ErrWriteInOnPaper is [ErrNamesOnPaper] for a name that follows marks, as in "1 Zoe Quill". Such a line may
// also be a remark, so the next ballot paper does not replace it.
var ErrWriteInOnPaper = lang.Errorf(ErrNamesOnPaper, lang.Text{
	"Chưa ghi phiếu này. Hãy nhấn Esc, rồi chỉ gõ số thứ tự.", "Not counted. Press Esc, and type only the numbers.",
})
