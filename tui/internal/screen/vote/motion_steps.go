package vote

import "thuky/tui/internal/screen/motions"

// These names forward to package motions, for the next step.
var (
	ItemMotionText = motions.ItemMotionText
	MotionAction   = motions.OpenAction
	PutAgain       = motions.PutAgain
	PutItemMotion  = motions.PutItemMotion
	PutSubmission  = motions.PutSubmission
)
