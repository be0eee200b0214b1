package templates

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"github.com/pelletier/go-toml/v2"

	"thuky/meeting/lang"
)

// maxFileBytes limits the size of a TOML file. It is about five times the size
// of all phrases. A file crafted to slow down the parser takes a second at this
// size, but a minute at eight times this size.
const maxFileBytes = 128 << 10

// A tomlFile holds the state of a file that is being validated.
type tomlFile struct {
	path  string
	lines map[string]int // line of each key path, from 1; see keyLines
	err   error          // the first error found
}

// parseTOML reads and decodes a TOML file. A syntax error quotes exampleLine
// and exampleHeading to show the expected form. Errors in the content wrap
// [ErrInput].
func parseTOML(path string, src io.Reader, exampleLine, exampleHeading string) (*tomlFile, map[string]any, error) {
	text, err := io.ReadAll(io.LimitReader(src, maxFileBytes+1))
	if err != nil {
		return nil, nil, err
	}
	text = bytes.TrimPrefix(text, []byte("\ufeff"))
	if len(text) > maxFileBytes {
		return nil, nil, inputError(path, 0, errTooLong)
	}
	for i, line := range bytes.Split(text, []byte("\n")) {
		if !utf8.Valid(line) {
			return nil, nil, inputError(path, i+1, errNotUTF8)
		}
	}
	values := map[string]any{}
	if err := toml.Unmarshal(text, &values); err != nil {
		syntaxErr, ok := errors.AsType[*toml.DecodeError](err)
		if !ok {
			return nil, nil, inputError(path, 0, err)
		}
		row, _ := syntaxErr.Position()
		return nil, nil, inputError(path, row, lang.Errorf(nil, lang.Text{
			"sai cú pháp: %[3]s. Mỗi mục viết trên một dòng như %[1]s, dưới dòng %[2]s, " +
				"phần chữ đặt trong dấu ngoặc kép thẳng.",
			"syntax error: %[3]s. Write each entry on a line such as %[1]s, below the line %[2]s, " +
				"with text in straight quotes.",
		}, exampleLine, exampleHeading, syntaxHint(syntaxErr)))
	}
	return &tomlFile{path: path, lines: keyLines(text)}, values, nil
}

// syntaxHints maps fragments of the TOML parser's English errors to advice for
// the user.
var syntaxHints = []struct {
	fragment string
	hint     lang.Text
}{
	{
		"already",
		lang.Text{
			"mục hoặc bảng này đã có ở trên. Hãy xóa bớt một",
			"this key or table is already defined above. Remove one of them",
		},
	},
	{
		"expected '='",
		lang.Text{
			"sau tên mục phải là dấu =, và tên mục chỉ gồm chữ không dấu, chữ số, gạch nối",
			"a key must be followed by = and contain only letters without accents, digits and hyphens",
		},
	},
	{
		"start of value",
		lang.Text{
			"sau dấu = phải là chữ trong ngoặc kép, số, true hay false",
			"the value after = must be text in quotes, a number, true or false",
		},
	},
	{"new lines", lang.Text{"thiếu dấu ngoặc kép đóng ở cuối dòng", "the closing quote is missing"}},
	{"escape", lang.Text{`dấu \ trong ngoặc kép phải viết hai lần`, `a \ between quotes must be doubled`}},
	{
		"incomplete",
		lang.Text{"danh sách mở bằng [ chưa đóng. Hãy thêm dấu ]", "the list is not closed. Add ]"},
	},
	{
		"expected ','",
		lang.Text{
			"thiếu dấu phẩy giữa hai mục, hoặc thiếu dấu đóng } hay ]", "a comma or a closing } or ] is missing",
		},
	},
	{"expected ']", lang.Text{"dòng tên bảng thiếu dấu ]", "the table heading has no closing ]"}},
}

// syntaxHint returns an explanation of a TOML syntax error and how to fix it.
func syntaxHint(err *toml.DecodeError) lang.Text {
	for _, r := range syntaxHints {
		if strings.Contains(err.Error(), r.fragment) {
			return r.hint
		}
	}
	return lang.Text{
		"không đọc được dòng này. Hãy so với tệp mẫu do “thuky template” tạo ra",
		"this line cannot be read. Compare it with the file that “thuky template” creates",
	}
}

// keyPath returns the path of key in the table at parent.
func keyPath(parent, key string) string {
	if parent == "" {
		return key
	}
	return parent + "." + key
}

// indexPath returns the path of element i of the array at parent.
func indexPath(parent string, i int) string { return fmt.Sprintf("%s[%d]", parent, i) }
