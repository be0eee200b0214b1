package table

import (
	"errors"
	"io/fs"
	"strings"

	"thuky/data/fault"
	"thuky/data/regular"
	"thuky/meeting/lang"
	"thuky/meeting/roster"
)

// ErrInput is wrapped by every error caused by the input file rather than by
// the system. The user should correct the file or choose another.
var ErrInput = roster.ErrInput

// Reasons why a file cannot be read as a table. Read and Rows wrap them in an
// error whose message names the file.
var (
	ErrEmpty        = errors.New("table: the file is empty")
	ErrFolder       = regular.ErrFolder
	ErrLarge        = errors.New("table: the file is larger than any roster")
	ErrBomb         = errors.New("table: the workbook unpacks to more than any roster")
	ErrManyLines    = errors.New("table: more rows than are read")
	ErrManyColumns  = errors.New("table: more columns than are read")
	ErrManyCells    = errors.New("table: the workbook has too many cells")
	ErrManySheets   = errors.New("table: the workbook has too many worksheets")
	ErrDocument     = errors.New("table: a document of Word")
	ErrSlides       = errors.New("table: slides")
	ErrOpenDocument = errors.New("table: an OpenDocument file that is not a spreadsheet")
	ErrBinaryBook   = errors.New("table: a binary workbook")
	ErrOldBook      = errors.New("table: a workbook of Excel 97")
	ErrLocked       = errors.New("table: a workbook with a password")
	ErrArchive      = errors.New("table: a zip archive")
	ErrPage         = errors.New("table: a web page or XML under another name")
	ErrPDF          = errors.New("table: a PDF")
	ErrPicture      = roster.ErrPicture
	ErrDamaged      = errors.New("table: a damaged workbook")
	ErrNotText      = errors.New("table: neither text nor a workbook")
	ErrUndetected   = roster.ErrUndetected
	ErrLostLetters  = errors.New("table: letters were lost when the file was saved")
	ErrBytes        = errors.New("table: bytes that are not UTF-8")
	errNotUnicode   = errors.New("table: not UTF-8, and no other encoding can be chosen")
	ErrNotUTF16     = errors.New("table: it is not UTF-16")

	errComplexDocument = errors.New("table: the document of Word is too complex")
)

// errorTexts contains the message for each sentinel error. The message follows
// the file name.
var errorTexts = map[error]lang.Text{
	ErrEmpty: {
		"là tệp rỗng. Hãy chọn tệp có danh sách đơn vị", "is empty. Choose a file that contains the member list",
	},
	ErrFolder: {"là một thư mục. Hãy chọn một tệp trong đó", "is a folder. Choose a file in it"},
	ErrLarge: {
		"lớn hơn 16 MiB. Hãy kiểm tra xem có đúng tệp không, hoặc chép riêng danh sách ra tệp mới",
		"is larger than 16 MiB. Check that it is the right file, or copy just the list to a new file",
	},
	ErrBomb: {
		"có dung lượng sau khi giải nén trên 32 MiB. Hãy chép riêng danh sách ra tệp mới",
		"unpacks to more than 32 MiB. Copy just the list to a new file",
	},
	errComplexDocument: {
		"có hơn 2.000.000 phần tử XML, lồng sâu hơn 500 cấp, hoặc có phần tử dài hơn 4 MiB. " +
			"Hãy chép riêng danh sách ra tệp mới",
		"has more than 2,000,000 XML elements, nests them more than 500 deep, or has one over 4 MiB. " +
			"Copy just the list to a new file",
	},
	ErrDocument: {
		"là văn bản Word không có danh sách nào đọc được. Hãy mở bằng Word rồi lưu danh sách thành .docx hoặc .xlsx",
		"is a Word document with no readable list. Open it in Word and save the list as .docx or .xlsx",
	},
	ErrSlides: {
		"là tệp trình chiếu, không phải bảng tính. Hãy chép bảng đó sang Excel rồi lưu thành .xlsx",
		"is a presentation, not a spreadsheet. Copy its table to Excel and save it as .xlsx",
	},
	ErrOpenDocument: {
		"là tệp OpenDocument nhưng không phải bảng tính. Hãy mở tệp rồi lưu danh sách thành .ods, .xlsx hoặc .docx",
		"is an OpenDocument file, but not a spreadsheet. Open it and save the list as .ods, .xlsx or .docx",
	},
	ErrBinaryBook: {
		"là bảng tính nhị phân .xlsb. Hãy mở bằng Excel và lưu thành .xlsx",
		"is a binary workbook (.xlsb). Open it in Excel and save it as .xlsx",
	},
	ErrOldBook: {
		"là tệp Excel 97–2003 (.xls). Hãy mở bằng Excel và lưu thành .xlsx",
		"is an Excel 97–2003 file (.xls). Open it in Excel and save it as .xlsx",
	},
	ErrLocked: {
		"có mật khẩu. Hãy mở bằng Excel, bỏ mật khẩu rồi lưu lại",
		"is protected by a password. Open it in Excel, remove the password and save it",
	},
	ErrArchive: {
		"là tệp nén, không phải bảng tính. Hãy giải nén rồi chọn tệp bên trong",
		"is a compressed file, not a spreadsheet. Extract it and choose a file inside",
	},
	ErrPage: {
		"thực chất là trang web hoặc tệp XML. Hãy mở bằng Excel và lưu thành .xlsx",
		"is actually a web page or an XML file. Open it in Excel and save it as .xlsx",
	},
	ErrPDF: {
		"là tệp PDF. Hãy dùng tệp Excel, ODS, Word hoặc CSV của danh sách đó",
		"is a PDF. Use an Excel, ODS, Word or CSV version of the list",
	},
	ErrPicture: {
		"là ảnh, không phải bảng tính. Hãy dùng tệp Excel, ODS, Word hoặc CSV của danh sách đó",
		"is a picture, not a spreadsheet. Use an Excel, ODS, Word or CSV version of the list",
	},
	ErrNotUTF16: {
		"không dùng bảng mã UTF-16. Hãy để phần mềm tự nhận bảng mã, hoặc chọn bảng mã khác",
		"is not UTF-16. Let thuky detect the encoding, or choose another one",
	},
	ErrDamaged: {
		"là bảng tính bị hỏng. Hãy mở bằng Excel để sửa lỗi rồi lưu lại, hoặc dùng bản khác",
		"is a damaged workbook. Repair it in Excel and save it, or use another copy",
	},
	ErrNotText: {
		"không phải tệp Excel, ODS, Word hay CSV. Hãy mở danh sách bằng Excel và lưu thành .xlsx",
		"is not an Excel, ODS, Word or CSV file. Open the list in Excel and save it as .xlsx",
	},
	regular.ErrNotFile: {
		"là thiết bị hoặc luồng dữ liệu, không phải tệp thông thường. Hãy chọn một tệp",
		"is a pipe or a device, not a file. Choose a file",
	},
	ErrUndetected: {
		"dùng bảng mã không nhận ra được. " +
			"Hãy thêm --encoding tcvn3, vni, windows-1258, windows-1252 hoặc utf-16, hoặc lưu lại thành UTF-8",
		"has an unknown encoding. Add --encoding tcvn3, vni, windows-1258, windows-1252 or utf-16, or save it as UTF-8",
	},
	errNotUnicode: {
		"không dùng bảng mã UTF-8. Hãy lưu lại tệp theo dạng CSV UTF-8", "is not UTF-8. Save the file as CSV UTF-8",
	},

	ErrManyCells: {
		"có hơn 8.000.000 ô, kể cả ô trống nằm trước ô có nội dung. Hãy chép riêng danh sách ra tệp mới",
		"has more than 8,000,000 cells, including empty cells within rows. Copy just the list to a new file",
	},
	ErrManySheets: {
		"có hơn 2.000 trang. Hãy chép riêng danh sách ra tệp mới",
		"has more than 2,000 worksheets. Copy just the list to a new file",
	},
}

// StandardInput is the path that denotes standard input.
const StandardInput = "-"

// FileName returns the name by which a message refers to path. It is suitable
// for the start of a sentence.
func FileName(path string) lang.Text {
	switch path {
	case "":
		return lang.Text{"Tệp", "The file"}
	case StandardInput:
		return lang.Text{"Đầu vào chuẩn", "Standard input"}
	}
	return lang.Same(path)
}

// Unread wraps err, an error from reading the file at path, with a message for
// the user. path may be empty for an unnamed file. The result also wraps
// ErrInput, unless the file exists but the system could not read it.
func Unread(path string, err error) error {
	if fault.IsUnavailable(err) {
		return fault.Reading(path, err, nil)
	}

	file := FileName(path)
	wrap := func(kind error, text lang.Text, args ...any) error {
		return &lang.Error{Kind: kind, Text: text.With(args...), Cause: err}
	}

	if cell, ok := errors.AsType[*lang.Error](err); ok {
		return wrap(ErrInput, lang.Same("%s, %s."), file, cell.Text)
	}
	for sentinel, text := range errorTexts {
		if errors.Is(err, sentinel) {
			return wrap(ErrInput, lang.Same("%s %s."), file, text)
		}
	}

	switch {
	case errors.Is(err, fs.ErrNotExist):
		return wrap(ErrInput, lang.Text{
			"Không có tệp %s. Hãy kiểm tra tên tệp và thư mục.",
			"The file %s does not exist. Check its name and folder.",
		}, file)
	case errors.Is(err, fs.ErrPermission):
		return wrap(nil, lang.Text{
			"Không có quyền đọc %s. Hãy kiểm tra quyền truy cập của tệp.",
			"You do not have permission to read %s. Check the file's permissions.",
		}, file)
	}

	if path == StandardInput {
		file = lang.Text{"đầu vào chuẩn", "standard input"}
	}
	return wrap(nil, lang.Text{
		"Không đọc được %s (%v). Hãy chép tệp sang nơi khác rồi thử lại.",
		"Cannot read %s (%v). Copy the file elsewhere, then try again.",
	}, file, strings.Join(strings.Fields(err.Error()), " "))
}

// cellError returns an error of the given kind, whose message starts with the
// position of a cell. Pass column 0 for a whole line, and an empty worksheet
// name for a CSV file. The function Unread adds the file name later.
func cellError(kind error, sheet string, line, column int, message lang.Text) error {
	return lang.Errorf(kind, lang.Same("%s: %s"), roster.Place(sheet, line, column), message)
}
