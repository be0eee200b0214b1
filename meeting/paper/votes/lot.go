package votes

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
)

var (
	lotLabel = prose.TimedText{
		Timed:   lang.Text{"Bốc thăm lúc %s", "Lot drawn at %s"},
		Untimed: lang.Text{"Bốc thăm", "Lot"},
	}
	lotSentences = lang.Text{
		"%s bốc thăm %s %s, bốc được %s. Người chứng kiến: %s.",
		"%s drew lots %s %s, and drew %s. The draw was witnessed by %s.",
	}
	unusedLotSentence = lang.Text{
		"Sau khi sửa hoặc nhập thêm phiếu, kết quả không cần đến lần bốc thăm này.",
		"After ballot papers were corrected or added, the result did not need this lot.",
	}
)

// writeDrawingsOfLots writes a line for each time that lots were drawn to break a
// tie while the vote r was counted.
func (w *Writer) writeDrawingsOfLots(r *meeting.Round) {
	for _, lot := range r.Lots {
		among, outcome := lang.Text{"giữa", "among"}, w.localise(unusedLotSentence)
		if len(lot.Among) == 2 {
			among[lang.English] = "between"
		}
		if drawer, ok := r.BallotType().(ballot.LotDrawer); ok && r.ResultDependsOnLot(lot) {
			outcome = drawer.DescribeLotOutcome(w, lot.Lot)
		}
		witnesses := strings.TrimSuffix(lot.Witnesses, ".")
		w.WriteLabelled(w.FormatTextWithTimeIfKnown(lotLabel, lot.At),
			w.localise(lotSentences, lot.By, among, w.JoinNames(lot.Among), lot.Drawn, witnesses)+" "+outcome)
	}
}
