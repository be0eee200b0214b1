package docx

import (
	"encoding/xml"
	"testing"
)

func TestParseListLevel_ConvertsSymbolBullets(t *testing.T) {
	attribute := func(name, value string) []xml.Attr { return []xml.Attr{{Name: xml.Name{Local: name}, Value: value}} }
	for _, c := range []struct{ font, text, want string }{
		{"Symbol", "\uf02b", "+"},
		{"Symbol", "\uf02d", "–"},
		{"Symbol", "\uf0b7", "•"},
		{"Wingdings", "\uf02b", "\uf02b"},
	} {
		font := &element{name: "rFonts", attrs: attribute("ascii", c.font)}
		definition := &element{children: []*element{
			{name: "lvlText", attrs: attribute("val", c.text)}, {name: "rPr", children: []*element{font}},
		}}
		if got := parseListLevel(definition).text; got != c.want {
			t.Errorf("%+q in %s is read as %+q, want %q", c.text, c.font, got, c.want)
		}
	}
}
