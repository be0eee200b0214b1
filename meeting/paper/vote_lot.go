package paper

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
)

var (
	lotLabel = timedText{
		lang.Text{"Bốc thăm lúc %s", "Lot drawn at %s"}, lang.Text{"Bốc thăm", "Lot"},
	}
	lotSentences = lang.Text{
		"%s bốc thăm giữa %s, bốc được %s. Người chứng kiến: %s.", "%s drew lots among %s, and drew %s. Witnesses: %s.",
	}
	unusedLotSentence = lang.Text{
		"Sau khi sửa hoặc nhập thêm phiếu, kết quả không cần đến lần bốc thăm này.",
		"After ballot papers were corrected or added, the result did not need this lot.",
	}
)

// writeLots writes a line for each lot that was drawn during the count of r.
func (w *writer) writeLots(r *meeting.Round) {
	for _, lot := range r.Lots {
		effect := r.LotEffect(lot.Draw)
		if !r.UsedLot(lot) {
			effect = unusedLotSentence
		}
		witnesses := strings.TrimSuffix(lot.Witnesses, ".")
		w.writeLabelled(w.localiseAt(lotLabel, lot.At),
			w.localise(lotSentences, lot.By, w.joinNames(lot.Among), lot.Drawn, witnesses)+" "+w.localise(effect))
	}
}
