package prose

import (
	"reflect"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper/document"
)

func TestWriteNote_KeepsSignsAndPunctuation(t *testing.T) {
	for line, want := range map[string]document.Block{
		"-£120.50 summer fair.": document.Text("-£120.50 summer fair."),
		"+£300 quiz night.":     document.Text("+£300 quiz night."),
		"–3% members.":          document.Text("–3% members."),
		"- -£120.":              document.Dash("-£120."),
		"- Hedges.":             document.Dash("Hedges."),
		"•Hedges.":              document.Dash("Hedges."),
		"Guðrún said “no”.":     document.Text("Guðrún said “no”."),
	} {
		w := BlockWriter{Language: meeting.America}
		w.WriteNote(line)
		if !reflect.DeepEqual(w.Body, []document.Block{want}) {
			t.Errorf("writeNote(%q) wrote %#v, want %#v", line, w.Body, want)
		}
	}
}
