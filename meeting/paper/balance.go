package paper

import (
	"thuky/meeting"
	"thuky/meeting/lang"
)

// papers accounts for the papers of a secret ballot.
func (w *writer) papers(r *meeting.Round) string {
	if !r.Method.Secret() {
		return ""
	}
	v := r.Verdict
	valid, invalid := w.number(v.Valid), w.number(v.Invalid)
	if v.Blank > 0 {
		valid = w.phrase("votes.papers-blank", "số", valid, "số trắng", w.number(v.Blank))
	}
	if reasons := w.invalidReasons(v.InvalidReasons); reasons != "" {
		invalid = w.phrase("votes.papers-why", "số", invalid, "lý do", reasons)
	}
	if v.Issued == nil {
		return w.phrase("votes.papers-returned", "thu về", w.number(v.Returned), "hợp lệ", valid, "không hợp lệ", invalid)
	}
	said := w.phrase("votes.papers", "phát ra", w.number(*v.Issued), "thu về", w.number(v.Returned), "hợp lệ", valid, "không hợp lệ", invalid)
	if *v.Issued > v.Returned && len(r.Left) > 0 { // nobody knows whose papers are missing
		left := make([]string, len(r.Left))
		for i, id := range r.Left {
			left[i] = w.unitName(id)
		}
		said += " " + w.in(lang.Text{"Theo điểm danh, ra về trước khi có kết quả: %s.", "By the attendance, left before the result: %s."}, w.names(left))
	}
	return said
}

// irregular says what does not balance, and why the result was announced all the same.
func (w *writer) irregular(r *meeting.Round) {
	v := r.Verdict
	if v.Balanced {
		return
	}
	var problems []string
	for _, p := range v.Problems {
		problems = append(problems, w.problem(p, !r.Method.Secret()))
	}
	w.tell("votes.unbalanced", "sai lệch", list(problems), "lý do", clause(r.Reason))
}
