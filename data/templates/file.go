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
			"không đọc được; mỗi mục viết trên một dòng như %s, dưới dòng %s, chữ trong ngoặc kép thẳng (%s).",
			"cannot be read; each entry is a line such as %s, under the line %s, text in straight quotes (%s).",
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
			"mục hoặc bảng này đã có ở trên: bỏ bớt một", "this key or table stands above already: leave one out",
		},
	},
	{
		"expected '='",
		lang.Text{
			"sau tên mục phải là dấu =, và tên mục chỉ gồm chữ không dấu, chữ số, gạch nối",
			"= must follow the key, which consists of letters without accents, digits and hyphens",
		},
	},
	{
		"start of value",
		lang.Text{
			"sau dấu = phải là chữ trong ngoặc kép, số, true hay false",
			"text in quotes, a number, true or false must follow =",
		},
	},
	{"new lines", lang.Text{"thiếu dấu ngoặc kép đóng ở cuối dòng", "the quote that closes the text is missing"}},
	{"escape", lang.Text{`dấu \ trong ngoặc kép phải viết hai lần`, `a \ between quotes must be doubled`}},
	{
		"incomplete",
		lang.Text{"danh sách mở bằng [ chưa đóng: thêm dấu ]", "the list that [ opens is not closed: add ]"},
	},
	{
		"expected ','",
		lang.Text{
			"thiếu dấu phẩy giữa hai mục, hoặc dấu đóng } hay ]",
			"a comma between two entries is missing, or the closing } or ]",
		},
	},
	{"expected ']", lang.Text{"dòng tên bảng thiếu dấu ]", "the heading lacks a ]"}},
}

// syntaxHint returns an explanation of a TOML syntax error and how to fix it.
func syntaxHint(err *toml.DecodeError) lang.Text {
	for _, r := range syntaxHints {
		if strings.Contains(err.Error(), r.fragment) {
			return r.hint
		}
	}
	return lang.Text{
		"dòng này sai dạng: so với tệp mẫu của “thuky template”",
		"this line is out of form: compare it with the file that “thuky template” writes",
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
