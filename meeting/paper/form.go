package paper

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// document is a paper with what has been written, and what stands on every paper of the meeting. It bears no number:
// those that do are numbered.
func (w *writer) document(file, heading string) Document {
	return Document{
		File:       file,
		Letterhead: Letterhead{Superior: unparted(capitals(w.m.Info.Superior)), Agency: unparted(capitals(issuer(w.m.Info)))},
		Heading:    heading,
		Notice:     w.m.Info.Notice,
		Body:       w.body,
		Lang:       w.Lang(),
		Letter:     w.American(),
	}
}

// placeDate is where and when a paper is signed.
func (w *writer) placeDate(day string) string {
	if city := name.Clean(w.m.Info.City); city != "" || w.vietnamese() {
		return orGap(city) + ", " + day
	}
	return day
}

// numbered is the number at the head of a paper. In Vietnamese there is room for one that is not given yet; in English a
// paper bears one only where the office gave it.
func (s style) numbered(number, symbol string) string {
	if !s.vietnamese() && name.Clean(number) == "" {
		return ""
	}
	return s.in(lang.Text{"Số: %s", "No. %s"}, s.numberOf(number, symbol))
}

// numberOf is the number of a paper with its symbol: "05/BB-CTĐ1", or "……/BB-CTĐ1" while it is left to be filled in. One
// that bears its symbol already stays as it is.
func (s style) numberOf(number, symbol string) string {
	number = orGap(number)
	if strings.Contains(number, "/") || !s.vietnamese() && name.Clean(symbol) == "" {
		return number
	}
	return s.figures(number) + "/" + orGap(symbol)
}

// figures writes a number of a paper as papers do, from 1 to 9 with a zero; anything else stays as it is.
func (s style) figures(number string) string {
	if n, err := strconv.Atoi(number); err == nil && n > 0 {
		return s.number(n)
	}
	return number
}

// issuer is who issues the papers: the agency, else the cluster.
func issuer(info meeting.Info) string {
	return cmp.Or(name.Clean(info.Agency), name.Clean(info.Cluster))
}

// held is when the meeting began or, before that, is to begin.
func held(m *meeting.Meeting) time.Time {
	if t := m.Began(); !t.IsZero() {
		return t
	}
	return m.Info.Start
}

// symbolOf is the symbol of another kind of paper of the same office: "BB-CTĐ1" gives "TTr-CTĐ1".
func symbolOf(kind string, info meeting.Info) string {
	_, office, _ := strings.Cut(name.Clean(info.Symbol), "-")
	return kind + "-" + orGap(office)
}

// subject is what the meeting's papers are about: its title, and the cluster where the title does not name it.
func (w *writer) subject() []string {
	info := w.m.Info
	if strings.Contains(name.Fold(info.Title), name.Fold(info.Cluster)) {
		return []string{name.Clean(info.Title)}
	}
	return w.ofCluster(info.Title)
}

// yearly is what a paper of the whole year is about, which a meeting only looks at.
func (w *writer) yearly(year int) []string { return w.ofCluster(w.year(year)) }

// ofCluster says whose something is, but in English where the head of the paper does.
func (w *writer) ofCluster(what string) []string {
	lines := []string{name.Clean(what)}
	if w.vietnamese() || !name.Equal(issuer(w.m.Info), w.m.Info.Cluster) {
		lines = append(lines, name.Clean(w.m.Info.Cluster))
	}
	return lines
}

func (s style) year(year int) string { return s.in(lang.Text{"Năm %d", "%d"}, year) }

// receivers are the lines of Nơi nhận; in Vietnamese the block is part of every form and is printed empty where nothing is
// known.
func (w *writer) receivers() []string {
	var lines []string
	for _, s := range w.m.Info.Receiver {
		if s = name.Clean(s); s != "" {
			lines = append(lines, s)
		}
	}
	if len(lines) == 0 && w.vietnamese() {
		return []string{gap, "Lưu: VT, " + gap}
	}
	return lines
}

func capitals(s string) string { return strings.ToUpper(name.Clean(s)) }
