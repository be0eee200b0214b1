package docx

import (
	"cmp"
	"strings"
)

// A field is a piece of text that Word generates, such as a link or a page
// number. It is stored as an instruction, such as HYPERLINK "address", followed
// by the generated text.
type field struct {
	instruction string
	hasResult   bool   // the instruction is complete
	hasValue    bool   // it is a tick box or a drop-down list
	link        string // of a hyperlink, once hasResult is set
}

// Limits of fields. Real ones are far smaller.
const (
	maxFieldDepth  = 50
	maxInstruction = 4096 // bytes
)

// trackField handles a w:fldChar element, which marks the start or end of a Word
// field, or the end of its instruction. At the start of a tick box or a drop-down
// list, which store no text of their own, it returns the value. Otherwise it
// returns "".
func (r *bodyReader) trackField(e *element) string {
	last := len(r.fields) - 1
	switch kind := e.attr("fldCharType"); {
	case kind == "begin" && last < maxFieldDepth:
		value := formFieldValue(e.child("ffData"))
		r.fields = append(r.fields, field{hasResult: value != "", hasValue: value != ""})
		return value
	case kind == "separate" && last >= 0 && r.fields[last].hasValue:
		r.fields[last].hasResult = false // the text that follows only repeats the value
	case kind == "separate" && last >= 0:
		r.fields[last].hasResult, r.fields[last].link = true, parseHyperlinkInstruction(r.fields[last].instruction)
	case kind == "end" && last >= 0:
		r.fields = r.fields[:last]
	}
	return ""
}

// formFieldValue returns the state of a tick box, or the chosen entry of a drop-down
// list, from its w:ffData element. It returns "" for any other field.
func formFieldValue(data *element) string {
	if box := data.child("checkBox"); box != nil {
		if cmp.Or(box.child("checked"), box.child("default")).isPropertyEnabled() {
			return "☒"
		}
		return "☐"
	}
	list := data.child("ddList")
	if list == nil {
		return ""
	}
	chosen := parseClampedInt(cmp.Or(list.childValue("result"), list.childValue("default")), 0, len(list.children))
	for _, entry := range list.children {
		if entry.name != "listEntry" {
			continue
		}
		if chosen == 0 {
			return entry.attr("val")
		}
		chosen--
	}
	return ""
}

// appendFieldInstruction appends text to the code of the innermost Word field
// being read. A field is computed content, such as a link, and its code looks
// like HYPERLINK "https://example.com". Text is ignored if no field is open or
// the code has reached maxInstruction bytes.
func (r *bodyReader) appendFieldInstruction(text string) {
	if last := len(r.fields) - 1; last >= 0 && len(r.fields[last].instruction) < maxInstruction {
		r.fields[last].instruction += text
	}
}

// enclosingFieldState reports on the Word fields around the text being read. A
// Word field has a hidden instruction, such as HYPERLINK "url", followed by
// visible text. link is the URL if the reader is inside a hyperlink field.
// inInstruction is true if the reader is inside a hidden instruction.
func (r *bodyReader) enclosingFieldState() (link string, inInstruction bool) {
	for _, f := range r.fields {
		link, inInstruction = cmp.Or(f.link, link), inInstruction || !f.hasResult
	}
	return link, inInstruction
}

// parseHyperlinkInstruction returns the address in a HYPERLINK instruction. It
// returns "" for another instruction, or for a link within the document.
func parseHyperlinkInstruction(instruction string) string {
	arguments, ok := strings.CutPrefix(strings.TrimSpace(instruction), "HYPERLINK ")
	arguments = strings.TrimSpace(arguments)
	if !ok || strings.HasPrefix(arguments, `\`) {
		return ""
	}
	_, anchor, _ := strings.Cut(arguments, ` \l `)
	return appendURLFragment(firstArgument(arguments), firstArgument(strings.TrimSpace(anchor)))
}

// firstArgument returns the first word or quoted string in the arguments of a
// Word field instruction.
func firstArgument(arguments string) string {
	end := " "
	if rest, quoted := strings.CutPrefix(arguments, `"`); quoted {
		arguments, end = rest, `"`
	}
	first, _, _ := strings.Cut(arguments, end)
	return first
}

// appendURLFragment returns the URL "address#anchor". It returns the address unchanged
// if either argument is empty.
func appendURLFragment(address, anchor string) string {
	if address == "" || anchor == "" {
		return address
	}
	return address + "#" + anchor
}
