package paper

import (
	"strconv"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// Extracts give each decision that holds as a certified extract of the minutes (Bản trích sao, NĐ 30/2020/NĐ-CP, Điều 25 and Phụ lục
// I): the head of the minutes, the one part that is needed, and under a rule who certifies it.
func Extracts(m *meeting.Meeting) []Document {
	var out []Document
	for _, d := range m.Decisions {
		if d.Number > 0 && d.Struck == "" && !m.Procedural(d) {
			out = append(out, extract(m, d))
		}
	}
	return out
}

func extract(m *meeting.Meeting, decision *meeting.Decision) Document {
	w := writerOf(m)
	w.say("…")
	w.decision(strconv.Itoa(decision.Number)+". ", decision)
	w.say("…")
	w.middle(copied)
	if w.vietnamese() {
		w.add(Paragraph{Runs: []Run{{Text: capitals(issuer(m.Info)), Bold: true}}, Center: true})
		w.middle("Số: " + w.numberOf("", symbolOf("TrS", m.Info)))
	}
	w.add(Paragraph{Runs: []Run{{Text: w.phrase("names.extract"), Bold: true}}, Center: true})
	if w.vietnamese() {
		w.say("Trích từ Biên bản số %s, %s.", w.numberOf(m.Info.Number, m.Info.Symbol), w.day(held(m)))
		w.middleAside(w.placeDate(w.handDay()))
	} else {
		w.say("Certified as a true extract from the minutes.")
	}
	d := w.document(w.in(lang.Text{"trich-bien-ban", "extract"})+"-"+strconv.Itoa(decision.Number), w.phrase("names.minutes"))
	d.Letterhead.Number = w.numbered(m.Info.Number, m.Info.Symbol)
	d.Subject = w.subject()
	if !w.vietnamese() {
		d.Heading, d.Subject = w.heldAs(d.Heading)
	}
	d.Draft = m.Signing.IsZero() // only what was signed is certified
	d.Signatures = []Signature{w.secretarySignature()}
	if w.vietnamese() {
		d.Signatures = []Signature{w.signedBy(m.Info.Head, "")}
	}
	return d
}

// copied parts what was copied from who certifies it.
const copied = "______________________________________________________________"
