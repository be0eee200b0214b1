package templates

import (
	"regexp"
	"strings"
	"testing"

	"thuky/meeting/lang"
)

// A syntax error has a line number and a fully translated message.
func TestAgendas_TranslatesSyntaxErrors(t *testing.T) {
	for src, want := range map[string]string{
		"key = “x”":              "sau dấu = phải là chữ trong ngoặc kép, số, true hay false",
		"key \"x\"":              "sau tên mục phải là dấu =",
		"tên = \"x\"":            "sau tên mục phải là dấu =",
		"key = \"x":              "thiếu dấu ngoặc kép đóng ở cuối dòng",
		"key = 'x'\nkey = 'y'":   "mục hoặc bảng này đã có ở trên",
		"items = [\n {a=1 b=2}]": "thiếu dấu phẩy giữa hai mục",
		"items = [\n":            "danh sách mở bằng [ chưa đóng",
		`key = "C:\work"`:        `dấu \ trong ngoặc kép phải viết hai lần`,
		"[meeting":               "dòng tên bảng thiếu dấu ]",
		"key = 01":               "không đọc được dòng này",
	} {
		_, err := Agendas("a.toml", strings.NewReader("[[meeting]]\n"+src+"\n"))
		message, _ := lang.Sentence(err)
		hasLine := regexp.MustCompile(`^a\.toml, dòng [234]: `).MatchString(message[lang.Vietnamese])
		quotesParser := strings.Contains(strings.Join(message[:], ""), "toml:")
		if !hasLine || !strings.Contains(message[lang.Vietnamese], "sai cú pháp: "+want) || quotesParser {
			t.Errorf("%q: %q", src, message)
		}
	}
}
