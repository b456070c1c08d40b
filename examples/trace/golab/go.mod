module golab

go 1.15
