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

// largest is how long a file may be, in bytes: some five times what all phrases take. The reader of TOML takes a
// second for a file of that length that was made to be slow, and a minute for one eight times as long.
const largest = 128 << 10

// file is what was read, and where it stands.
type file struct {
	path  string
	lines map[string]int // from 1, by place: see places
	fault error          // the first that was found
}

// read reads a file of TOML. A line of such a file, and the heading above it, show what one looks like. An error of what
// was read is an ErrInput.
func read(path string, src io.Reader, line, heading string) (*file, map[string]any, error) {
	text, err := io.ReadAll(io.LimitReader(src, largest+1))
	if err != nil {
		return nil, nil, err
	}
	text = bytes.TrimPrefix(text, []byte("\ufeff"))
	if len(text) > largest {
		return nil, nil, inFile(path, 0, errTooLong)
	}
	for i, line := range bytes.Split(text, []byte("\n")) {
		if !utf8.Valid(line) {
			return nil, nil, inFile(path, i+1, errNotUTF8)
		}
	}
	values := map[string]any{}
	if err := toml.Unmarshal(text, &values); err != nil {
		at, ok := errors.AsType[*toml.DecodeError](err)
		if !ok {
			return nil, nil, inFile(path, 0, err)
		}
		row, _ := at.Position()
		return nil, nil, inFile(path, row, lang.Errorf(nil, lang.Text{
			"không đọc được; mỗi mục viết trên một dòng như %s, dưới dòng %s, chữ trong ngoặc kép thẳng (%s).",
			"cannot be read; each entry is a line such as %s, under the line %s, text in straight quotes (%s).",
		}, line, heading, remedy(at)))
	}
	return &file{path: path, lines: places(text)}, values, nil
}

// remedies say what is wrong with the form of a file, by words of what the reader of TOML says in English.
var remedies = []struct {
	words string
	said  lang.Text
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

// remedy says what is wrong with the form of a file, and what to do.
func remedy(wrong *toml.DecodeError) lang.Text {
	for _, r := range remedies {
		if strings.Contains(wrong.Error(), r.words) {
			return r.said
		}
	}
	return lang.Text{
		"dòng này sai dạng: so với tệp mẫu của “thuky template”",
		"this line is out of form: compare it with the file that “thuky template” writes",
	}
}

// under names the place of a key, and within that of an element of a list.
func under(place, key string) string {
	if place == "" {
		return key
	}
	return place + "." + key
}

func within(place string, i int) string { return fmt.Sprintf("%s[%d]", place, i) }
