TEXT ·group(SB),$0-8
	MOVD	$155, R8
	MOVD	$0, R0
	SVC
	MOVD	R0, ret+0(FP)
	RET
