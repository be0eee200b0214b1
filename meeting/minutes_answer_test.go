package meeting

import "testing"

func init() {
	answer := func(d ParagraphDoubt) ParagraphsAnswered {
		yes, no := ParagraphDigest(HeadSection, "Có"), ParagraphDigest(HeadSection, "Không")
		return ParagraphsAnswered{d, []string{yes}, []string{no}}
	}
	goldenRecords["every-paragraph-answer"] = func(r *harness) {
		r.beginWithOffices()
		r.do(answer(AttendanceDoubt), answer(DateDoubt), answer(ActionDoubt), Closed{}, answer(NoticeDoubt))
	}
	sampleBodies = append(sampleBodies, func(*harness) Body { return answer(NoticeDoubt) })
	outcomeTable = append(outcomeTable, "paragraphs-answered/1 +   + finishing adjourned")
	randomBodies["paragraphs-answered/1"] = func(generator) Body { return answer(NoticeDoubt) }
}

func TestParagraphDigest_OutlastsTidyingButNotRewording(t *testing.T) {
	const stored = "93d47de69c35752b"
	for line, isSame := range map[string]bool{
		"giữ lịch thi 1,5 ngày":        true,
		"- **Giữ** lịch thi 1,5 ngày.": true,
		"Giữ lịch thi 15 ngày.":        false,
		"Không giữ lịch thi 1,5 ngày":  false,
	} {
		if got := ParagraphDigest(HeadSection, line); (got == stored) != isSame {
			t.Errorf("the digest of %q is %s", line, got)
		}
	}
	if ParagraphDigest(EndSection, "giữ lịch thi 1,5 ngày") == stored {
		t.Error("the digest ignores the section")
	}
}
