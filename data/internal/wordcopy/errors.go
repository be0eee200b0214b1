package wordcopy

import (
	"errors"
	"path/filepath"

	"thuky/data/fault"
	"thuky/data/internal/docx"
	"thuky/data/table"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// A refusal says why a file is not read.
type refusal struct {
	message lang.Text // has one verb, for the name of the file
	path    string
}

func (r refusal) Error() string { return r.Sentence()[lang.English] }

// Sentence returns the error message for the user, in each language.
func (r refusal) Sentence() lang.Text { return r.message.With(name.Normalize(filepath.Base(r.path))) }

// The refusals, without their paths.
var (
	errNotWord = refusal{message: lang.Text{
		"%s không phải là tệp .docx. Hãy mở bằng Word rồi lưu thành .docx, hoặc xin tệp Word.",
		"%s is not a .docx file. Open it in Word and save it as .docx, or ask for the Word file.",
	}}
	errOtherMeeting = refusal{message: lang.Text{
		"%s là biên bản của cuộc họp khác. Hãy mở cuộc họp đó, hoặc chọn tệp khác.",
		"%s holds the minutes of another meeting. Open that meeting, or choose another file.",
	}}
	errLaterVersion = refusal{message: lang.Text{
		"%s được xuất từ hồ sơ mới hơn hồ sơ trên máy này. Hãy mở tệp trên máy đã xuất nó.",
		"%s was exported from a later version of this record. Open it on the computer that exported it.",
	}}
	errConfidential = refusal{message: lang.Text{
		"%s là văn bản họp kín, nên không so với biên bản công khai. Hãy tự gõ các chỗ sửa vào biên bản.",
		"%s is confidential, so it is not compared with the public minutes. Type its corrections yourself.",
	}}
	errNotMinutes = refusal{message: lang.Text{
		"%s không giống bản nào gần đây của biên bản này. Hãy chọn tệp biên bản đã xuất từ cuộc họp này.",
		"%s is not like any recent version of these minutes. Choose a copy that was exported from this meeting.",
	}}
	errTooMuchAdded = refusal{message: lang.Text{
		"%s thêm vào biên bản hơn 50.000 từ hoặc 500.000 ký tự. Hãy xóa bớt phần thêm trong Word rồi thử lại.",
		"%s adds more than 50,000 words or 500,000 characters to the minutes. Remove some in Word, then try again.",
	}}
)

// explain returns err, which occurred while reading the file at path, as an error
// with a message for the user.
func explain(path string, err error) error {
	for _, k := range []struct{ cause, kind error }{
		{fault.ErrReportLarge, fault.ErrReportLarge},
		{table.ErrLocked, fault.ErrReportLocked},
		{table.ErrEmpty, fault.ErrReportDamaged},
		{docx.ErrDamaged, fault.ErrReportDamaged},
		{docx.ErrTooLarge, fault.ErrReportUnpacked},
	} {
		if errors.Is(err, k.cause) {
			return &fault.Error{Kind: k.kind, Path: path, Cause: err}
		}
	}
	r, ok := errors.AsType[refusal](err)
	if !ok { // one of the other types of file that table and docx recognise
		r = errNotWord
	}
	r.path = path
	return r
}
